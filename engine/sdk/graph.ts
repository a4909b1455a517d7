// The graph file’s public types. They repeat engine/workflow/graph/graph.ts, because the published declarations cannot refer to zod.
// The builder passes graphs between the two, so the type check fails if they drift apart.

/** Any JSON value. */
export type Json = string | number | boolean | null | Json[] | { [key: string]: Json }

/** A point on the canvas. */
export interface Position {
  x: number
  y: number
}

/** One end of a wire. */
interface PortRef {
  node: string
  port: string
}

interface Wire {
  from: PortRef
  to: PortRef
}

interface GraphNode {
  id: string
  brick: string
  version: number
  config: Record<string, Json>
  position: Position
  name?: string
  disabled?: true
}

/** Where a settle brick writes. */
export interface Target {
  /** A CAIP-2 chain id, such as `eip155:31337`. */
  chain: string
  /** `feed`, a contract’s address, `call` for an extrinsic, or for an answer `requests` or `randomness`. */
  contract: string
}

/** A named value that fills one or more settings. The workflow’s form has a field for it. */
export interface Parameter {
  name: string
  label: string
  help?: string
  /** `decimal` is an exact number in a string, and `chain` a CAIP-2 chain id. */
  type: 'text' | 'decimal' | 'number' | 'boolean' | 'choice' | 'list' | 'chain' | 'json'
  /** The allowed values of a `choice`. */
  choices?: string[]
  default?: Json
  /** The parameters whose defaults this default belongs to. A form warns if one of those is changed and this one is not. */
  dependsOn?: string[]
  settings: {
    node: string
    /** Keys and list indices within the brick’s settings. `['$inputs', port]` is an input’s value, and `['$target']` the target chain. */
    path: (string | number)[]
    /** The setting’s text, with `{{name}}` for each parameter in it. Without it, the value is the whole setting. */
    text?: string
    /** The brick is enabled only while the parameter has a value. */
    enables?: true
  }[]
}

interface CustomBrickDefinition {
  id: string
  version: number
  name: string
  icon: string
  help: string
  parameters: Parameter[]
  inputs: { name: string; label: string; type: string; to: PortRef[] }[]
  outputs: { name: string; label: string; type: string; from: PortRef }[]
  nodes: GraphNode[]
  wires: Wire[]
  targets: Record<string, Target[]>
  repeat?: { label: string; key: string; overrides: string[] }
}

type Colour = 'grey' | 'blue' | 'green' | 'amber' | 'red' | 'violet'

/** The contents of a workflow file, as the editor, the command line and the HTTP API read it. */
export interface Graph {
  format: 'phat.graph/1' | 'phat.graph/2' | 'phat.graph/3' | 'phat.graph/4'
  name: string
  nodes: GraphNode[]
  wires: Wire[]
  meta: {
    summary: string
    tags: string[]
    targets: Record<string, Target[]>
    notes?: { id: string; text: string; position: Position; size: { width: number; height: number }; colour: Colour }[]
    groups?: { id: string; name: string; colour: Colour; nodes: string[]; collapsed?: true }[]
    pins?: Record<string, Record<string, Json>>
    /** The calls and messages for which the editor still asks how often they happen. */
    unanswered?: string[]
    parameters?: Parameter[]
    definitions?: CustomBrickDefinition[]
  }
}

/** A workflow from the builder, or the parsed JSON of a workflow file. It is validated when it is used. */
export type WorkflowSource = { toJSON(): Graph } | { format: string; nodes: readonly unknown[] }
