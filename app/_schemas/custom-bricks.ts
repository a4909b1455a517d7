import * as z from 'zod'
import { definitionSchema } from '@/engine/core'
import { graphInput, graphSchema, timeMs } from './ids'

/** The newest version of a custom brick in the library. */
export const customBrickSchema = z.object({
  id: z.string(),
  version: z.int(),
  file: graphSchema.meta({
    description: 'The brick file: a graph with one instance, and the definitions that it needs.',
    schemaOf: 'graph',
  }),
  isShipped: z.boolean().meta({ description: 'A shipped brick comes with Phat Bricks, and cannot be changed or removed.' }),
  updatedMs: timeMs.meta({ description: 'When this version was saved; 0 for a shipped brick.' }),
  updatedBy: z.string().optional().meta({ description: 'The name of the member who saved this version.' }),
})
export type CustomBrick = z.output<typeof customBrickSchema>

/** `GET custom-bricks`. */
export const customBrickListSchema = z.object({ bricks: z.array(customBrickSchema) })
/** `POST custom-bricks`. */
export const saveCustomBrickSchema = z.object({ file: graphInput })
/** Path of one custom brick. */
export const customBrickParams = z.object({ id: definitionSchema.shape.id })
/** `DELETE custom-bricks/{id}`. */
export const removedCustomBrickSchema = z.object({ id: z.string(), name: z.string() })
