import * as z from 'zod'
import { contentId, graphSchema, hex32 } from './ids'
import { outlineSchema } from './outlines'

export const versionParams = z.object({ id: hex32, n: z.coerce.number().int().min(1).max(2_000_000_000) })

/** The graph that a version’s bundle was compiled from. */
export const drawingSchema = z.object({
  version: z.int(),
  bundleId: contentId,
  source: z.enum(['deployed', 'revision', 'bundle']).meta({
    description:
      'The graph that was deployed; for a version of an earlier release, a revision that gives its bundle, or the bundle itself.',
  }),
  graph: graphSchema,
  outline: outlineSchema,
  titles: z
    .record(z.string(), z.string())
    .meta({ description: 'The title of each brick by its id, including the bricks inside custom bricks.' }),
  settings: z
    .record(z.string(), z.array(z.object({ name: z.string(), title: z.string(), text: z.string() })))
    .meta({ description: 'The settings of each brick by its id, formatted for display.' }),
})
export type Drawing = z.output<typeof drawingSchema>
/** What a read-only view needs besides the graph itself. */
export type GraphDescription = Pick<Drawing, 'outline' | 'titles' | 'settings'>
