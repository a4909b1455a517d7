import * as allow from '../access'
import * as bricks from '../custom-bricks'
import { defineRoute } from '../route'

/** The library of custom bricks. */
export const customBrickRoutes = {
  listCustomBricks: defineRoute('GET', 'custom-bricks', {
    tag: 'Workflows',
    summary: 'Lists the newest version of each custom brick: the team’s by name, then the shipped ones.',
    reply: bricks.customBrickListSchema,
    access: allow.viewers,
  }),
  saveCustomBrick: defineRoute('POST', 'custom-bricks', {
    tag: 'Workflows',
    summary:
      'Adds a custom brick to the library, or a higher version of one. Saving the same content again changes nothing. A conflict is rejected with 409 and the lowest version that is accepted under `nextVersion`.',
    description:
      'Only the file’s definitions are stored: pins, notes and the instance’s values are dropped. A new id, or that of a removed brick, is added whatever its version. A lower version, or other content with the same version, gets `custom_brick_conflict`; of concurrent saves of one version, exactly one succeeds. A cycle, too much nesting or an invalid definition gets `custom_brick_invalid`, with `diagnostics`.',
    body: bricks.saveCustomBrickSchema,
    reply: bricks.customBrickSchema,
    problems: ['not_a_brick_file', 'custom_brick_invalid', 'custom_brick_conflict', 'custom_brick_shipped', 'library_full', 'too_large'],
    access: allow.editors,
    audit: {
      title: 'Save custom brick',
      describe: (_, { id, version, file }) => ({ name: file.name, detail: `${id}, version ${version}` }),
    },
  }),
  removeCustomBrick: defineRoute('DELETE', 'custom-bricks/{id}', {
    tag: 'Workflows',
    summary: 'Removes a custom brick from the library. Workflows keep the copy that they embed.',
    params: bricks.customBrickParams,
    reply: bricks.removedCustomBrickSchema,
    problems: ['custom_brick_unknown', 'custom_brick_shipped'],
    access: allow.editors,
    audit: { title: 'Remove custom brick', describe: (_, { id, name }) => ({ name, detail: id }) },
  }),
} as const
