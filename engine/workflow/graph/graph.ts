import * as z from 'zod'
import { CHAIN_ID, chainIdError } from '../../../bricks/kit/chains/chain-id'

/** The format in which graphs are written. */
export const GRAPH_FORMAT = 'phat.graph/4'
/** The formats that are read, oldest first. Each has only added fields, so one schema reads them all as today’s. */
export const GRAPH_FORMATS = ['phat.graph/1', 'phat.graph/2', 'phat.graph/3', GRAPH_FORMAT] as const
/** The most bricks a graph may hold. */
export const MAX_NODES = 2000
/** The most bytes a graph file may have. */
export const MAX_GRAPH_BYTES = 1_000_000
/** The most characters in the name of a brick. */
export const MAX_BRICK_NAME_LENGTH = 60
/** The ranges of a character class for what a brick’s name must not contain: control characters, line breaks and bidirectional overrides. */
export const NOT_IN_BRICK_NAME = '\\u0000-\\u001f\\u007f-\\u009f\\u2028-\\u202e\\u2066-\\u2069'

const brickName = z
  .string()
  .max(MAX_BRICK_NAME_LENGTH)
  .regex(new RegExp(`^(?=.*\\S)[^${NOT_IN_BRICK_NAME}]+$`), 'Use one line of text that is not blank.')
  .meta({ description: 'Shown instead of the brick’s title. Never part of a bundle.' })

const nodeId = z
  .string()
  .regex(/^(?!__proto__$)[A-Za-z0-9_-]{1,64}$/, 'Use 1–64 letters, digits, “-” or “_”, and not “__proto__”.')
  .meta({ description: 'Part of the bundle: changing it changes the bundle id.' })

const portRef = z.strictObject({ node: nodeId, port: z.string().min(1).max(64) })

const positionSchema = z.strictObject({ x: z.number(), y: z.number() })

/** The accent colours of notes and groups, from the palette of the canvas. */
export const PART_COLOURS = ['grey', 'blue', 'green', 'amber', 'red', 'violet'] as const
const colour = z.enum(PART_COLOURS)

/** A brick on the canvas. `position` and `name` never reach the bundle. */
export const graphNodeSchema = z.strictObject({
  id: nodeId,
  brick: z.string().min(1).max(64),
  version: z.int().min(1),
  config: z.record(z.string(), z.json()),
  position: positionSchema,
  name: brickName.exactOptional(),
  disabled: z
    .literal(true)
    .exactOptional()
    .meta({ description: 'A disabled brick is left out of the bundle. Its input is passed through where the types match.' }),
})

/** A connection from an output port to an input port. */
export const wireSchema = z.strictObject({ from: portRef, to: portRef })

/**
 * One place where a settle brick may write. `contract` is `feed`, a contract’s address, `call` for an extrinsic on a Substrate chain, `safe`
 * for calls from a Safe, or for an answer `requests` (the deployment’s own router) or `randomness`.
 */
export const targetSchema = z.strictObject({
  chain: z.string().regex(CHAIN_ID, chainIdError('Use a CAIP-2 chain id such as eip155:31337.')),
  contract: z.union([
    z.literal(['feed', 'call', 'requests', 'randomness', 'safe']),
    z.string().regex(/^0x[0-9a-fA-F]{40}$/, 'Use a 20-byte address.'),
  ]),
})

/** A sticky note on the canvas. `text` supports basic Markdown. */
export const noteSchema = z.strictObject({
  id: nodeId,
  text: z.string().max(2000),
  position: positionSchema,
  size: z.strictObject({ width: z.number().min(80).max(2000), height: z.number().min(40).max(2000) }),
  colour,
})

/** Bricks drawn together under a name; a brick is in one group at most. */
export const groupSchema = z.strictObject({
  id: nodeId,
  name: z.string().max(80),
  colour,
  nodes: z.array(nodeId).max(MAX_NODES),
  collapsed: z.literal(true).exactOptional(),
})

/** The start of a custom brick’s id. The id of a built-in brick has no colon. */
export const CUSTOM_PREFIX = 'custom:'
/** The maximum number of parameters of a workflow or a custom brick. */
export const MAX_PARAMETERS = 40
/** The kinds of value that a parameter holds. `decimal` is an exact number in a string, and `chain` a CAIP-2 chain id. */
export const PARAMETER_TYPES = ['text', 'decimal', 'number', 'boolean', 'choice', 'list', 'chain', 'json'] as const

const identifier = z.string().regex(/^[a-z][A-Za-z0-9_]{0,39}$/, 'Use up to 40 letters, digits or “_”, starting with a lower-case letter.')
const targetsSchema = z.record(z.string(), z.array(targetSchema).max(8))

const bindingSchema = z.strictObject({
  node: nodeId,
  path: z
    .array(z.union([z.string().regex(/^(?!__proto__$|\$prefix$)/), z.int().min(0).max(1000)]))
    .min(1)
    .max(8)
    .meta({
      description:
        'Keys and list indices within the brick’s settings. ["$target"] is the chain that the brick writes to, and ["$contract"] the contract.',
    }),
  text: z
    .string()
    .max(20_000)
    .exactOptional()
    .meta({ description: 'The setting’s text, with {{name}} for each parameter in it. Without it, the value is the whole setting.' }),
  enables: z.literal(true).exactOptional().meta({ description: 'The brick is enabled only while the parameter has a value.' }),
})

/** A named value that fills one or more settings. */
export const parameterSchema = z.strictObject({
  name: identifier,
  label: z.string().max(80),
  help: z.string().max(300).exactOptional(),
  type: z.enum(PARAMETER_TYPES),
  choices: z.array(z.string().max(200)).max(200).exactOptional(),
  default: z.json().exactOptional(),
  dependsOn: z
    .array(identifier)
    .max(MAX_PARAMETERS)
    .exactOptional()
    .meta({ description: 'The parameters whose defaults this default belongs to. Changing only one of those gives a warning.' }),
  settings: z.array(bindingSchema).min(1).max(100),
})

const customPort = {
  name: identifier,
  label: z.string().max(80),
  type: z.string().max(2000).meta({ description: 'The type when the brick was saved. The compiler checks the ports inside.' }),
}

/** One version of a custom brick: ordinary bricks, with the ports and settings that they show to a workflow. */
export const definitionSchema = z.strictObject({
  id: z.string().regex(/^custom:[a-z0-9][a-z0-9-]{0,56}$/, 'Use “custom:” and up to 57 lower-case letters, digits or “-”.'),
  version: z.int().min(1),
  name: z.string().min(1).max(60),
  icon: z.string().max(40),
  help: z.string().max(2000),
  parameters: z.array(parameterSchema).max(MAX_PARAMETERS),
  inputs: z.array(z.strictObject({ ...customPort, to: z.array(portRef).min(1).max(MAX_NODES) })).max(100),
  outputs: z.array(z.strictObject({ ...customPort, from: portRef })).max(100),
  nodes: z.array(graphNodeSchema).min(1).max(MAX_NODES),
  wires: z.array(wireSchema).max(4 * MAX_NODES),
  targets: targetsSchema,
  repeat: z
    .strictObject({
      label: z.string().min(1).max(80).meta({ description: 'What the rows are, such as “Pairs”.' }),
      key: identifier.meta({ description: 'The parameter that identifies a row. The ids of the row’s bricks derive from its value.' }),
      overrides: z.array(identifier).max(MAX_PARAMETERS).meta({ description: 'The other parameters that a row may set.' }),
    })
    .exactOptional()
    .meta({ description: 'If set, an instance has one copy of the bricks for each item of its setting “$rows”.' }),
})

/** A graph file. Unknown keys are refused, so that nothing is silently lost. */
export const graphSchema = z.strictObject({
  format: z.literal(GRAPH_FORMATS).overwrite(() => GRAPH_FORMAT),
  name: z.string().max(120),
  nodes: z.array(graphNodeSchema).max(MAX_NODES),
  wires: z.array(wireSchema).max(4 * MAX_NODES),
  meta: z.strictObject({
    summary: z.string().max(500).default(''),
    tags: z.array(z.string().max(40)).max(20).default([]),
    targets: targetsSchema.default({}),
    notes: z.array(noteSchema).max(200).exactOptional(),
    groups: z.array(groupSchema).max(200).exactOptional(),
    pins: z
      .record(nodeId, z.record(z.string().min(1).max(64), z.json()))
      .exactOptional()
      .meta({
        description:
          'Brick → output port → the value that dry runs use instead of running the brick. Never part of a bundle or a share link.',
      }),
    samples: z.record(nodeId, z.string()).exactOptional().meta({
      description:
        'Reader, or hash of an entry of Sources → the response on which it was confirmed. Never part of a bundle or a share link.',
    }),
    unanswered: z.array(nodeId).max(MAX_NODES).exactOptional().meta({
      description: 'The calls and messages for which the editor still asks how often they happen. Never part of a bundle or a share link.',
    }),
    parameters: z.array(parameterSchema).max(MAX_PARAMETERS).exactOptional(),
    definitions: z
      .array(definitionSchema)
      .max(200)
      .exactOptional()
      .meta({ description: 'The custom bricks that the graph uses, nested ones included.' }),
  }),
})

export type Graph = z.output<typeof graphSchema>
export type GraphNode = z.output<typeof graphNodeSchema>
export type Wire = z.output<typeof wireSchema>
export type PortRef = z.output<typeof portRef>
export type Target = z.output<typeof targetSchema>
export type Note = z.output<typeof noteSchema>
export type Group = z.output<typeof groupSchema>
export type Parameter = z.output<typeof parameterSchema>
export type Binding = z.output<typeof bindingSchema>
export type BrickDefinition = z.output<typeof definitionSchema>
export type PartColour = (typeof PART_COLOURS)[number]

/** An empty graph. */
export const emptyGraph = (name = 'Untitled'): Graph => ({
  format: GRAPH_FORMAT,
  name,
  nodes: [],
  wires: [],
  meta: { summary: '', tags: [], targets: {} },
})

/** Returns a graph that is safe to share. Pins and confirmed responses may have been fetched with a secret, and open questions are for the author. */
export function withoutPins({ meta: { pins: _pins, samples: _samples, unanswered: _unanswered, ...meta }, ...graph }: Graph): Graph {
  return { ...graph, meta }
}

/** Sets a graph’s parameters and definitions. Empty lists are left out. */
export function withReusables(
  graph: Graph,
  {
    parameters = graph.meta.parameters ?? [],
    definitions = graph.meta.definitions ?? [],
  }: Pick<Graph['meta'], 'parameters' | 'definitions'> = {},
): Graph {
  const { parameters: _parameters, definitions: _definitions, ...meta } = graph.meta
  return {
    ...graph,
    meta: { ...meta, ...(parameters.length > 0 ? { parameters } : {}), ...(definitions.length > 0 ? { definitions } : {}) },
  }
}
