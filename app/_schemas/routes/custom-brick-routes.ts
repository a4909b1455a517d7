import * as bricks from '../custom-bricks'
import { operations } from '../operations'
import { defineRoute } from '../route'

/** The library of custom bricks. */
export const customBrickRoutes = {
  listCustomBricks: defineRoute({
    ...operations.listCustomBricks,
    tag: 'Workflows',
    summary: 'Lists the newest version of each custom brick: the team’s by name, then the shipped ones.',
    reply: bricks.customBrickListSchema,
  }),
  saveCustomBrick: defineRoute({
    ...operations.saveCustomBrick,
    tag: 'Workflows',
    summary:
      'Adds a custom brick to the library, or a higher version of one. Saving the same content again changes nothing. A conflict is rejected with 409 and the lowest version that is accepted under `nextVersion`.',
    body: bricks.saveCustomBrickSchema,
    reply: bricks.customBrickSchema,
    problems: ['not_a_brick_file', 'custom_brick_invalid', 'custom_brick_conflict', 'custom_brick_shipped', 'library_full', 'too_large'],
  }),
  removeCustomBrick: defineRoute({
    ...operations.removeCustomBrick,
    tag: 'Workflows',
    summary: 'Removes a custom brick from the library. Workflows keep the copy that they embed.',
    params: bricks.customBrickParams,
    reply: bricks.removedCustomBrickSchema,
    problems: ['custom_brick_unknown', 'custom_brick_shipped'],
  }),
} as const
