import * as z from 'zod'
import { readSettings } from '@/bricks/kit'
import {
  type Binding,
  brickOfFile,
  type Catalogue,
  type Expansion,
  expandGraph,
  findBrick,
  type Graph,
  groupBy,
  isCustom,
  type Parameter,
  type PortRef,
  TARGET_CHAIN,
} from '@/engine/core'
import { type DeclaredResources, declaredResources, resourcesChangedBy } from './brick-reach'

/** A host, a chain or a secret, and what it depends on. */
export interface ReachedResource {
  /** Undefined if a parameter, the deployment or the request decides it, and nothing in the file does. */
  name: string | undefined
  /** The labels of the parameters that can change it. */
  parameters: string[]
  /** The labels of the inputs that shape the request or the call. An input never changes the host or the chain itself. */
  inputs: string[]
  /** For a secret: the hosts of the bricks that use it. */
  hosts: string[]
  /** Whether only disabled bricks reach it. */
  isDisabled: boolean
}

/** A reason why the lists may be incomplete. `subject` is a brick’s id, or the compiler’s message. */
export interface ReachGap {
  reason: 'refused' | 'unknown' | 'invalid' | 'mismatch' | 'disabled'
  subject: string
}

/** The external resources that a custom brick or a workflow can access: hosts, chains and secrets. */
export interface Reach extends Record<keyof DeclaredResources | 'secrets', ReachedResource[]> {
  /** The ids of the bricks that run code. */
  scripts: string[]
  /** Whether it answers requests, which is a write on the chain that the request came from. */
  answers: boolean
  gaps: ReachGap[]
}

/**
 * Computes the resources that a graph accesses from the built-in bricks inside it, so that no name, help or port of the file affects the
 * result. The graph need not compile. What a user can change counts as variable: the brick’s own settings and inputs in a brick file, and
 * the parameters in a workflow.
 */
export function reachOf(sourceGraph: Graph, catalogue: Catalogue): Reach {
  const expansion = expandGraph(sourceGraph)
  const { nodes, wires, meta } = expansion.graph
  const singleInstance = brickOfFile(sourceGraph) && expansion.instances.get(sourceGraph.nodes[0]?.id ?? '')
  const bindings = groupBy(
    openBindings(expansion, singleInstance?.parameters ?? sourceGraph.meta.parameters ?? []),
    ({ binding }) => binding.node,
  )
  const next = groupBy(wires, ({ from }) => from.node)
  const nodesByInput = (singleInstance?.definition.inputs ?? []).map(({ name, label }) => {
    const ids = new Set(
      innerInputs(expansion, singleInstance?.inputs.get(name) ?? []).flatMap(({ node, port }) => (port === 'run' ? [] : [node])),
    )
    // A Set’s iterator also visits what is added during the loop.
    for (const id of ids) for (const { to } of next.get(id) ?? []) if (to.port !== 'run') ids.add(to.node)
    return { label: label || name, ids }
  })

  // A brick that a parameter enables is one value away from running, so it is listed like the others.
  const parameters = [meta, ...expansion.instances.values()].flatMap((one) => one.parameters ?? [])
  const optional = new Set(parameters.flatMap(({ settings }) => settings.flatMap(({ node, enables }) => (enables ? node : []))))

  const reach: Reach = { hosts: [], reads: [], writes: [], secrets: [], scripts: [], answers: false, gaps: [] }
  if (expansion.graph === sourceGraph && nodes.some(isCustom))
    for (const { message } of expansion.diagnostics) reach.gaps.push({ reason: 'refused', subject: message })
  // The lists follow the settings, but a form or an edit of the parameter writes the parameter’s value.
  for (const { code, node, path } of expansion.diagnostics)
    if (code === 'parameter_mismatch' && node !== undefined) reach.gaps.push({ reason: 'mismatch', subject: `“${path}” of ${node}` })
  for (const node of nodes) {
    const brick = isCustom(node) ? undefined : findBrick(catalogue, node.brick, node.version)
    if (!brick) {
      reach.gaps.push({ reason: 'unknown', subject: `${node.id} (${node.brick}, version ${node.version})` })
      continue
    }
    const isDisabled = node.disabled === true && !optional.has(node.id)
    if (isDisabled) reach.gaps.push({ reason: 'disabled', subject: node.id })
    if (brick.needs.includes('script')) reach.scripts.push(node.id)
    const config = z.json().safeParse(readSettings(brick, node.config).data).data
    const declared = config === undefined ? undefined : declaredResources(brick, config)
    if (!declared && (brick.permissions || brick.settle?.extrinsic)) reach.gaps.push({ reason: 'invalid', subject: node.id })

    const changedBy: Record<keyof DeclaredResources, string[]> = { hosts: [], reads: [], writes: [] }
    for (const { label, name, binding } of bindings.get(node.id) ?? []) {
      if (binding.path[0] === TARGET_CHAIN) changedBy.writes.push(label)
      else if (declared && config !== undefined)
        for (const kind of resourcesChangedBy(brick, config, name, binding)) changedBy[kind].push(label)
    }
    const inputs = nodesByInput.filter(({ ids }) => ids.has(node.id)).map(({ label }) => label)
    const add = (kind: keyof DeclaredResources, names: readonly string[], isOpen: boolean) => {
      for (const name of names.length === 0 && isOpen ? [undefined] : names)
        merge(reach[kind], { name, parameters: changedBy[kind], inputs, hosts: [], isDisabled })
    }
    add('hosts', declared?.hosts ?? [], changedBy.hosts.length > 0)
    add('reads', declared?.reads ?? [], changedBy.reads.length > 0)
    if (brick.settle?.answers) reach.answers = true
    else if (brick.settle?.extrinsic) add('writes', declared?.writes ?? [], false)
    else if (brick.settle) {
      const targets = Object.hasOwn(meta.targets, node.id) ? meta.targets[node.id] : undefined
      add('writes', targets?.map(({ chain }) => chain) ?? [], true)
    }
    for (const { name, hosts } of declared?.secrets ?? [])
      merge(reach.secrets, { name, parameters: changedBy.hosts, inputs: [], hosts, isDisabled })
  }
  return reach
}

function merge(list: ReachedResource[], found: ReachedResource): void {
  const at = list.findIndex(({ name }) => name === found.name)
  const existing = list[at]
  const union = (key: 'parameters' | 'inputs' | 'hosts') => [...new Set([...(existing?.[key] ?? []), ...found[key]])]
  const isDisabled = found.isDisabled && (existing?.isDisabled ?? true)
  list[existing ? at : list.length] = {
    name: found.name,
    parameters: union('parameters'),
    inputs: union('inputs'),
    hosts: union('hosts'),
    isDisabled,
  }
}

/** Follows parameters through nested instances to the settings of built-in bricks. `name` is the placeholder in the binding’s text. */
function openBindings({ instances }: Expansion, parameters: readonly Parameter[]): { label: string; name: string; binding: Binding }[] {
  return parameters.flatMap(({ name: outerName, label }) => {
    const seen = new Set<string>()
    const follow = (list: readonly Parameter[], name: string): ReturnType<typeof openBindings> =>
      list
        // A placeholder is filled in any text of the list, whichever parameter lists that setting.
        .flatMap((one) => one.settings.filter(({ text }) => (text === undefined ? one.name === name : text.includes(`{{${name}}}`))))
        .flatMap((binding) => {
          const key = JSON.stringify([name, binding])
          if (seen.has(key)) return []
          seen.add(key)
          const instance = instances.get(binding.node)
          return instance ? follow(instance.parameters, String(binding.path[0])) : [{ label: label || outerName, name, binding }]
        })
    return follow(parameters, outerName)
  })
}

/** Follows inputs of nested instances to the inputs of built-in bricks. */
function innerInputs(expansion: Expansion, refs: readonly PortRef[]): PortRef[] {
  const unique = [...new Map(refs.map((ref) => [`${ref.node}/${ref.port}`, ref])).values()]
  if (!unique.some(({ node }) => expansion.instances.has(node))) return unique
  return innerInputs(
    expansion,
    unique.flatMap((ref) => {
      const instance = expansion.instances.get(ref.node)
      return instance ? (instance.inputs.get(ref.port) ?? []) : [ref]
    }),
  )
}
