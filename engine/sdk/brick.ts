import { brickOfFile } from '../workflow/graph/custom/brick-file'
import { parseGraph } from '../workflow/graph/parse-graph'
import type { Graph } from './graph'
import type { Dynamic, DynamicInputs, DynamicPorts } from './ports'

/** A brick with its settings and inputs, ready for `add`. */
export interface Brick<Outputs = DynamicPorts> {
  readonly id: string
  readonly version: number
  readonly settings: object
  readonly inputs: object
  /** The brick file of a custom brick. */
  readonly file?: Graph
  /** A phantom property that carries the output types. It does not exist at run time. */
  readonly '~outputs'?: Outputs
}

type UntypedBrick = (settings?: Record<string, unknown>, inputs?: DynamicInputs) => Brick

/** An earlier version of a brick. `compile` migrates and checks its settings, which have no types. */
export type MigratedBrick = (settings?: object, inputs?: object) => Brick<Dynamic>

/** Makes the function for one version of a brick. The generated `Bricks` interface gives it its signature. */
export function brickFactory(id: string, version: number): (settings?: object, inputs?: object) => Brick<Dynamic> {
  return (settings = {}, inputs = {}) => ({ id, version, settings, inputs })
}

/**
 * Returns a brick by its id and version, without types. Use it for a brick that `bricks` lacks, or for a disabled one that is incomplete.
 *
 * @example
 * flow.add('limits', anyBrick('bound', 1)({ min: '100' }), { disabled: true })
 */
export const anyBrick = (id: string, version: number): UntypedBrick => brickFactory(id, version)

/**
 * Returns the custom brick of a brick file. Its settings are the brick’s parameters. The workflow embeds the definition.
 * @throws {TypeError} if `file` is not the parsed JSON of a brick file.
 *
 * @example
 * const balance = customBrick(JSON.parse(await readFile('erc-20-balance.json', 'utf8')))
 * flow.add('treasury', balance({ account }, { run: trigger.run }))
 */
export function customBrick(file: unknown): UntypedBrick {
  const parsed = parseGraph(file)
  if (!parsed.ok) throw new TypeError(`customBrick takes the parsed JSON of a brick file. ${parsed.diagnostics[0]?.message}`)
  const definition = brickOfFile(parsed.graph)
  if (!definition) throw new TypeError(`“${parsed.graph.name}” is a workflow, not a brick file. Save it as a brick in the editor first.`)
  return (settings = {}, inputs = {}) => ({ id: definition.id, version: definition.version, settings, inputs, file: parsed.graph })
}
