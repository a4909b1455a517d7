import * as z from 'zod'
import { COMBINATIONS } from '../../bricks/kit/sources/combine-rows'
import { graphSchema } from '../workflow/graph/graph'
import { sourceChoicesSchema } from '../workflow/source/choices'

/** What a draft can be made from. */
export const DRAFT_SOURCES = ['sentence', 'chainlink', 'switchboard', 'n8n', 'node-red'] as const

/** A question that the user must decide. */
export const questionSchema = z.object({
  id: z.string().meta({ description: 'The key for its answer. It is stable for the same text.' }),
  about: z.string().meta({ description: 'The topic, such as what, pair, source, threshold, channel, destination or number.' }),
  text: z.string(),
  choices: z.array(z.object({ label: z.string(), value: z.string() })),
  typed: z.object({ placeholder: z.string() }).optional().meta({ description: 'Present when a free-text answer is accepted.' }),
  problem: z.string().optional().meta({ description: 'Why the given answer was rejected.' }),
  lookup: z
    .object({ url: z.string(), fields: z.array(z.string()) })
    .optional()
    .meta({ description: 'Present when the answer is a JSON path in the response of `url`. `fields` are words that may name its field.' }),
})

/**
 * A decision that is already made, which the editor shows as a chip (a small editable label). `by` says where its value came from, and a
 * different answer changes it.
 */
export const chipSchema = questionSchema.extend({
  label: z.string().meta({ description: 'The current value, such as “every 5 min”.' }),
  by: z.enum(['text', 'assumed', 'answer', 'model']),
})

/** A URL that a sentence reads its value from. */
const draftedSourceSchema = z.object({
  url: z.string().meta({ description: 'The key for its response or confirmation.' }),
  state: z.enum(['unconfirmed', 'proposed', 'confirmed']).meta({
    description: 'An unconfirmed source has no guards. A proposed one was read from its response, but no person has checked it.',
  }),
  choices: sourceChoicesSchema.meta({ description: 'What the sentence and the answers say about its value.' }),
  combine: z.enum(COMBINATIONS).optional(),
  waits: z.boolean().meta({ description: 'Whether the sentence waits for a field to have a certain text.' }),
  topics: z.array(z.string()).meta({ description: 'The ids of the chips for its URL, its path and its guards.' }),
  notes: z.array(z.string()).meta({ description: 'What to check. Each item is also a note in the workflow.' }),
  reader: z.string().optional().meta({ description: 'The id of the brick that reads its response.' }),
})

/** A graph drafted from a sentence or another product’s job, with its open questions and what was left out. It contains no credentials. */
export const draftSchema = z.object({
  from: z.enum(DRAFT_SOURCES),
  graph: graphSchema.nullable().meta({ description: 'Null until the required questions are answered.' }),
  questions: z.array(questionSchema).meta({ description: 'The open questions, in the order in which to ask them.' }),
  chips: z.array(chipSchema),
  converted: z.array(z.object({ what: z.string(), became: z.string(), nodes: z.array(z.string()) })),
  notConverted: z
    .array(z.object({ what: z.string(), why: z.string(), original: z.string() }))
    .meta({ description: 'Each item is also a note in the workflow.' }),
  removed: z
    .array(z.object({ what: z.string(), secret: z.string().optional() }))
    .meta({ description: 'Keys and personal details that were removed, each with the name of the secret that replaces it.' }),
  warnings: z
    .array(z.string())
    .optional()
    .meta({ description: 'Present when a feed of a market price has a slow schedule or no Deviation.' }),
  sources: z.array(draftedSourceSchema).optional().meta({ description: 'Present when a sentence reads its value from URLs.' }),
  templates: z
    .array(
      z.object({
        slug: z.string(),
        name: z.string(),
        summary: z.string(),
        listUrl: z.string().optional().meta({ description: 'The URL in the sentence, if the template pays the list at a URL.' }),
      }),
    )
    .optional()
    .meta({ description: 'The three nearest templates, best first. Present when the sentence does not match a known kind of workflow.' }),
  paysList: z.boolean().optional().meta({ description: 'True if the sentence asks to pay a list, which the first of `templates` does.' }),
})

export type Question = z.output<typeof questionSchema>
export type Chip = z.output<typeof chipSchema>
export type DraftedSource = z.output<typeof draftedSourceSchema>
export type Draft = z.output<typeof draftSchema>

/** Maps the id of a question or chip to the chosen value or typed text. A draft depends only on its text and these answers. */
export type Answers = Readonly<Record<string, string>>
