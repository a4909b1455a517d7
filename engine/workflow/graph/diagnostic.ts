import * as z from 'zod'
import { graphNodeSchema, wireSchema } from './graph'

const endOfWire = z.object({ node: z.string(), port: z.string() })
const title = z.string()
const node = z.string()
const keys = z.array(z.union([z.string(), z.int()]))

/** A repair the editor offers as one click. Every fix is data; the editor applies it with `applyFix`. */
export const fixSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('insert'),
    title,
    brick: z.string(),
    config: z.record(z.string(), z.json()).exactOptional().meta({ description: 'Settings that differ from the brick’s defaults.' }),
    on: z.object({ to: endOfWire }),
    extraWire: z
      .object({ from: endOfWire, port: z.string(), settings: z.record(z.string(), z.json()) })
      .exactOptional()
      .meta({ description: 'A wire to another input of the new brick, and the settings that give the brick at `from` that output.' }),
  }),
  z.object({ kind: z.literal('enable-node'), title, node }),
  z.object({ kind: z.literal('remove-node'), title, node }),
  z.object({
    kind: z.literal('upgrade-node'),
    title,
    node,
    version: z.int().min(1),
    config: z.record(z.string(), z.json()).meta({ description: 'All settings of the brick at that version.' }),
  }),
  z.object({ kind: z.literal('remove-wire'), title, to: endOfWire }),
  z.object({ kind: z.literal('set-config'), title, node, path: z.string(), value: z.json() }),
  z.object({
    kind: z.literal('set-settings'),
    title,
    node,
    settings: z.record(z.string(), z.json()).meta({ description: 'New values for these settings. The others stay as they are.' }),
    wire: wireSchema
      .exactOptional()
      .meta({ description: 'A wire from a port that these settings add. It replaces the wire at its input.' }),
  }),
  z.object({ kind: z.literal('remove-setting'), title, node, path: z.string() }),
  z.object({
    kind: z.literal('rename-setting'),
    title,
    node,
    path: z.string().meta({ description: 'The setting’s current path.' }),
    to: z.string().meta({ description: 'Its correct name, in the same object.' }),
    value: z
      .json()
      .exactOptional()
      .meta({ description: 'The value to use under the new name, if the current value would be invalid there.' }),
  }),
  z
    .object({
      kind: z.literal('keep-secret'),
      title,
      node,
      path: z.string(),
      from: z.int().min(0).meta({ description: 'Where the key begins in the setting’s text, in characters.' }),
      to: z.int().min(0),
      name: z.string().meta({ description: 'The suggested name of the secret.' }),
    })
    .meta({ description: 'Store the key as a secret first, then write {secret:NAME} in its place.' }),
  z.object({
    kind: z.literal('add-node'),
    title,
    brick: z.string(),
    config: z.record(z.string(), z.json()).exactOptional().meta({ description: 'Settings that differ from the brick’s defaults.' }),
    inputs: z.record(z.string(), endOfWire).exactOptional().meta({ description: 'The outputs to wire to the new brick, by its inputs.' }),
  }),
  z.object({ kind: z.literal('add-wire'), title, from: endOfWire, to: endOfWire }),
  z.object({
    kind: z.literal('add-bricks'),
    title,
    nodes: z.array(graphNodeSchema),
    wires: z.array(wireSchema).meta({ description: 'Each replaces the wire at its input, if there is one.' }),
    select: node.meta({ description: 'The new brick whose settings the owner has to complete.' }),
  }),
  z.object({
    kind: z.literal('use-sources'),
    title,
    node: node.meta({ description: 'The brick whose output a new Sources brick takes over.' }),
    config: graphNodeSchema.shape.config,
    removes: z.array(node),
    moves: z.array(z.object({ node, path: keys, to: keys })).meta({ description: 'Where each old setting is in the new brick.' }),
  }),
])
export type Fix = z.output<typeof fixSchema>
export type SourcesFix = Extract<Fix, { kind: 'use-sources' }>

/** A mistake in a graph: a value with a stable code, a place and, where possible, a fix. */
export const diagnosticSchema = z.object({
  severity: z.enum(['error', 'warning']),
  code: z.string(),
  node: node.exactOptional().meta({ description: 'Absent if the diagnostic is about the whole workflow.' }),
  port: z.string().exactOptional(),
  path: z.string().exactOptional().meta({ description: 'The affected config field, as a dotted path.' }),
  inside: z
    .object({ node, port: z.string().exactOptional(), path: z.string().exactOptional() })
    .exactOptional()
    .meta({ description: 'Set if `node` is a custom brick: the affected brick inside it, by its id in the bundle.' }),
  host: z.string().exactOptional().meta({ description: 'For `inner_host`: the private host, with its port unless that is the default.' }),
  message: z.string(),
  fix: fixSchema.exactOptional(),
  choices: z
    .array(fixSchema)
    .exactOptional()
    .meta({ description: 'Alternative fixes for the user to choose from. If present, there is no `fix`.' }),
})
export type Diagnostic = z.output<typeof diagnosticSchema>

/** Every repair that a diagnostic offers. */
export const fixesOf = ({ fix, choices = [] }: Pick<Diagnostic, 'fix' | 'choices'>): readonly Fix[] => (fix ? [fix, ...choices] : choices)

/** True when nothing stops the graph from compiling. */
export const isClean = (diagnostics: readonly Diagnostic[]): boolean => diagnostics.every(({ severity }) => severity !== 'error')
