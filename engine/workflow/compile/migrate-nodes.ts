import { type Brick, type InputTypes, type Migration, readSettings, type StoredBrick, type Verdict } from '../../../bricks/kit'
import { bypass } from '../graph/bypass'
import type { Diagnostic } from '../graph/diagnostic'
import { type Graph, type GraphNode, graphNodeSchema, type Wire } from '../graph/graph'
import { INPUT_VALUES } from '../graph/input-values'
import { applyUpgrades } from '../graph/upgrade'
import { type Catalogue, findBrick } from './catalogue'
import { runOrder, sortWiresByPort } from './order'
import { reachOfChanges } from './reach-of-changes'
import { guessOutputs, typeOf } from './resolve'
import { hasRunsWithin, runTimesOf } from './run-times'
import { constantsAt, findMisreadConstants, findMisreadInputs, withConstants } from './typed-inputs'

/** A node of an earlier brick version, carried over to today’s. `config` has its settings without the values typed into its inputs. */
export type NodeMigration = Verdict & {
  node: string
  brick: Brick
  version: number
  config: GraphNode['config']
  /** Whether the owner must confirm the change: a workflow has an error until then, and a running deployment is held. */
  needsConfirmation: boolean
  guessedInputTypes?: boolean
}

/** What a brick’s migration may know beside its settings. */
type Wiring = Omit<StoredBrick, 'version' | 'settings'>

const NO_WIRING: Wiring = { inputs: {}, constants: {}, isWired: () => false, hasRunsWithin: () => undefined }

const OTHER_BRANCH = 'It may now fail on other data, so a brick that handles its failure can give another result.'

/** Whether a node or step has an earlier version of a brick in the catalogue. */
export const isOutdated = ({ brick, version }: Pick<GraphNode, 'brick' | 'version'>, catalogue: Catalogue): boolean =>
  (findBrick(catalogue, brick, version)?.version ?? version) > version

/**
 * Carries the settings of an earlier version over to today’s brick. Without `wiring`, the brick is taken to stand alone.
 *
 * @example
 * migrateSettings(evmRead, 3, { chain }).settings // => { chain, finality: 'finalized' }
 */
export function migrateSettings(brick: Brick, version: number, settings: Migration['settings'], wiring: Partial<Wiring> = {}): Migration {
  if (version >= brick.version) return { verdict: 'same', settings }
  const change = `Its settings were made for version ${version}, and may mean something else in version ${brick.version}.`
  return brick.migrate?.({ ...NO_WIRING, ...wiring, version, settings }) ?? { verdict: 'reinterpreted', change, settings }
}

function migrateNode(node: GraphNode, brick: Brick, wiring?: Wiring): NodeMigration {
  const { [INPUT_VALUES]: _, ...stored } = node.config
  const { settings, ...verdict } = migrateSettings(brick, node.version, stored, wiring)
  const config = graphNodeSchema.shape.config.parse(JSON.parse(JSON.stringify(settings)))
  return { ...verdict, node: node.id, brick, version: brick.version, config, needsConfirmation: verdict.verdict === 'reinterpreted' }
}

/** Migrates the nodes of earlier brick versions in a graph whose custom bricks are expanded. `applyUpgrades` puts the results into it. */
export function migrateNodes(graph: Graph, catalogue: Catalogue): NodeMigration[] {
  const outdated = new Map(graph.nodes.flatMap((node) => (isOutdated(node, catalogue) ? [[node.id, node]] : [])))
  if (outdated.size === 0) return []
  // The wiring depends on the ports, and those on today’s settings. So each node is first migrated by itself.
  const migrations = new Map<string, NodeMigration>()
  for (const node of outdated.values()) {
    const brick = findBrick(catalogue, node.brick, node.version)
    if (brick) migrations.set(node.id, migrateNode(node, brick))
  }
  const upgraded = bypass(applyUpgrades(graph, [...migrations.values()]))
  const guessing = new Set([...migrations.values()].flatMap(({ node, guessedInputTypes }) => (guessedInputTypes ? node : [])))
  const misreadInputs = findMisreadInputs(upgraded, guessing, catalogue)
  const misreadConstants = findMisreadConstants(graph, upgraded, catalogue)
  const { graph: running, settings: typedSettings } = withConstants(upgraded, catalogue)
  const nodes = new Map(running.nodes.map((node) => [node.id, node]))
  const bricks = new Map(running.nodes.map(({ id, brick, version }) => [id, findBrick(catalogue, brick, version)]))
  const incoming = new Map<string, Wire[]>()
  for (const wire of sortWiresByPort(running.wires)) incoming.set(wire.to.node, [...(incoming.get(wire.to.node) ?? []), wire])
  const types = new Map<string, string>()
  const { order } = runOrder(running)
  const trigger = nodes.get(order.find((id) => bricks.get(id)?.kind === 'trigger') ?? '')

  for (const id of order) {
    const [node, brick, stored, wires = []] = [nodes.get(id), bricks.get(id), outdated.get(id), incoming.get(id)]
    if (!node || !brick) continue
    const inputs: InputTypes = {}
    for (const { from, to } of wires) {
      const type = types.get(`${from.node}.${from.port}`)
      if (type !== undefined) inputs[to.port] = typeOf(type)
    }
    const misread = misreadConstants.find(({ constant }) => constant === id)
    if (stored) {
      const typed = typedSettings.filter((one) => one.node === id).map(({ setting }) => [setting, node.config[setting]])
      const config = misread?.settings ?? { ...stored.config, ...Object.fromEntries(typed) }
      const formerTypes = [...misreadInputs, ...misreadConstants].flatMap((one) =>
        one.node === id && one.type ? [[one.port, typeOf(one.type)]] : [],
      )
      const own = migrateNode({ ...stored, config }, brick, {
        inputs: { ...inputs, ...Object.fromEntries(formerTypes) },
        constants: constantsAt(wires, nodes),
        isWired: (output) => running.wires.some(({ from }) => from.node === id && from.port === output),
        hasRunsWithin: (spanMs) => trigger && schedulesRunsWithin(bricks.get(trigger.id), trigger.config, spanMs),
        isChainTriggered: trigger && bricks.get(trigger.id)?.trigger?.watch !== undefined,
      })
      const migration = withReinterpretation(own, (misread ?? misreadInputs.find((one) => one.node === id))?.change)
      migrations.set(id, migration)
      nodes.set(id, { ...node, config: migration.config })
    }
    const config = readSettings(brick, nodes.get(id)?.config ?? {}).data
    for (const [port, type] of Object.entries(config ? guessOutputs(brick, config, inputs) : {})) types.set(`${id}.${port}`, type)
  }

  const reach = reachOfChanges(nodes, bricks, incoming)
  return [...migrations.values()].map((own) => {
    const choosesBranch = own.verdict === 'same' && reach.choosesBranch(own.node)
    const migration: NodeMigration = choosesBranch ? { ...own, verdict: 'corrected', change: OTHER_BRANCH } : own
    const mayRepeatWork = migration.verdict === 'corrected' && reach.leadsToHarm(migration.node)
    return { ...migration, needsConfirmation: nodes.has(migration.node) && (migration.needsConfirmation || mayRepeatWork) }
  })
}

function withReinterpretation(migration: NodeMigration, change: string | undefined): NodeMigration {
  if (change === undefined) return migration
  const changes = migration.verdict === 'same' ? change : `${change} ${migration.change}`
  return { ...migration, verdict: 'reinterpreted', change: changes, needsConfirmation: true }
}

function schedulesRunsWithin(trigger: Brick | undefined, settings: GraphNode['config'], spanMs: number): boolean | undefined {
  const config = trigger && readSettings(trigger, settings).data
  // A schedule with an error cannot be sampled.
  const isValid = config && (trigger.check?.({ config, inputs: {} }) ?? []).every(({ severity }) => severity === 'warning')
  const times = isValid ? runTimesOf(trigger, config) : undefined
  return times && hasRunsWithin(times, spanMs)
}

/** Reports each change that the owner must confirm, with the fix that does so. Code: `brick_changed`. */
export const checkMigrations = (migrations: readonly NodeMigration[]): Diagnostic[] =>
  migrations.flatMap(({ node, brick, version, config, ...migration }): Diagnostic | [] => {
    if (migration.verdict === 'same' || !migration.needsConfirmation) return []
    const message = `${brick.title} has changed since this workflow was saved. ${migration.change} Upgrade the brick, and check a dry run.`
    const fix = { kind: 'upgrade-node', title: `Upgrade ${brick.title}`, node, version, config } as const
    return { severity: 'error', code: 'brick_changed', node, message, fix }
  })
