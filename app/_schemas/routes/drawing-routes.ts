import { drawingSchema, versionParams } from '../drawings'
import { operations } from '../operations'
import { defineRoute } from '../route'
import { runParams } from '../runs'

/** The drawings that bundles came from. */
export const drawingRoutes = {
  getVersionDrawing: defineRoute({
    ...operations.getVersionDrawing,
    tag: 'Deployments',
    summary: 'Gives the drawing that a version’s bundle came from, whatever has become of its workflow.',
    params: versionParams,
    reply: drawingSchema,
    problems: ['deployment_unknown', 'address_unknown'],
  }),
  getRunDrawing: defineRoute({
    ...operations.getRunDrawing,
    tag: 'Runs',
    summary: 'Gives the drawing of the version that a run ran.',
    params: runParams,
    reply: drawingSchema,
    problems: ['run_unknown'],
  }),
} as const
