import * as z from 'zod'
import { graphSchema } from '../graph/graph'

/** What a draft can be made from. */
export const DRAFT_SOURCES = ['sentence', 'chainlink', 'switchboard', 'n8n', 'node-red'] as const

/** Something that a person decides. */
export const questionSchema = z.object({
  id: z.string().meta({ description: 'The key of its answer; the same whenever this text is drafted.' }),
  about: z.string().meta({ description: 'Such as what, pair, source, threshold, channel, destination, number.' }),
  text: z.string(),
  choices: z.array(z.object({ label: z.string(), value: z.string() })),
  typed: z.object({ placeholder: z.string() }).optional().meta({ description: 'There when an answer may also be typed.' }),
  problem: z.string().optional().meta({ description: 'Why the answer that was given does not do.' }),
})

/** Something that stands decided, and that another answer changes. */
export const chipSchema = questionSchema.extend({
  label: z.string().meta({ description: 'What holds, such as “every 5 min”.' }),
  by: z.enum(['text', 'assumed', 'answer', 'model']),
})

/** A graph made of a sentence or of another product’s job, with all that is open or was left out. Nothing in it holds a key. */
export const draftSchema = z.object({
  from: z.enum(DRAFT_SOURCES),
  graph: graphSchema.nullable().meta({ description: 'Null while too little is known to draw one.' }),
  questions: z.array(questionSchema).meta({ description: 'Those that are open, the next to ask first.' }),
  chips: z.array(chipSchema),
  converted: z.array(z.object({ what: z.string(), became: z.string(), nodes: z.array(z.string()) })),
  notConverted: z
    .array(z.object({ what: z.string(), why: z.string(), original: z.string() }))
    .meta({ description: 'Each also stands as a note in the graph.' }),
  removed: z
    .array(z.object({ what: z.string(), secret: z.string().optional() }))
    .meta({ description: 'Keys and personal details that were taken out, and the name of the secret that stands for each.' }),
})

export type Question = z.output<typeof questionSchema>
export type Chip = z.output<typeof chipSchema>
export type Draft = z.output<typeof draftSchema>

/** The id of a question or chip → a choice’s value, or what was typed. A draft follows from its text and these alone. */
export type Answers = Readonly<Record<string, string>>
