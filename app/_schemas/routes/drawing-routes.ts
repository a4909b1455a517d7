import * as allow from '../access'
import { drawingSchema, versionParams } from '../drawings'
import { defineRoute } from '../route'
import { runParams } from '../runs'

/** The graphs that bundles were compiled from. */
export const drawingRoutes = {
  getVersionDrawing: defineRoute('GET', 'deployments/{id}/versions/{n}/drawing', {
    tag: 'Deployments',
    summary: 'Returns the graph that a version was compiled from, even if its workflow was changed or deleted.',
    description:
      '`source` is `deployed` for the graph that was sent with the version, without pinned values. For a version of an earlier release, it is `revision` if the revision that it names compiles to its bundle, or else `bundle`: the bundle’s bricks, laid out in columns.',
    params: versionParams,
    reply: drawingSchema,
    problems: ['deployment_unknown', 'address_unknown'],
    access: allow.deployment.guests,
  }),
  getRunDrawing: defineRoute('GET', 'runs/{id}/drawing', {
    tag: 'Runs',
    summary: 'Returns the graph of the version that a run executed.',
    params: runParams,
    reply: drawingSchema,
    problems: ['run_unknown'],
    access: allow.run.guests,
  }),
} as const
