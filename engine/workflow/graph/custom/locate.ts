import type { Diagnostic, Fix } from '../diagnostic'
import type { PortRef } from '../graph'
import { INPUT_VALUES } from '../input-values'
import { ROWS } from '../rows'
import { type Expansion, instanceName, instancesAround } from './expand'
import type { Instance } from './inline'

/**
 * Moves a diagnostic of the expanded graph to the brick on the canvas. `inside` keeps the original place, a port or setting that the custom
 * brick exposes is renamed, and a fix that would have to edit the definition is dropped.
 */
export function locateDiagnostic(expansion: Expansion, diagnostic: Diagnostic): Diagnostic {
  const { node, port, path, fix, choices, ...rest } = diagnostic
  const around = node === undefined ? [] : instancesAround(expansion, node)
  // The upgrade of a changed brick is the only fix that edits a definition.
  const located = fix && (rest.code === 'brick_changed' ? fix : locateFix(expansion, fix))
  const kept = choices?.flatMap((choice) => locateFix(expansion, choice) ?? []) ?? []
  const fixes = { ...(located ? { fix: located } : {}), ...(kept.length > 0 ? { choices: kept } : {}) }
  const place = { ...(port === undefined ? {} : { port }), ...(path === undefined ? {} : { path }) }
  const [outer] = around
  if (node === undefined || !outer) return { ...rest, ...(node === undefined ? {} : { node }), ...place, ...fixes }
  const input = port === undefined ? undefined : outerInput(expansion, { node, port })
  const setting = path === undefined ? undefined : outerSetting(expansion, node, path)
  return {
    ...rest,
    node: outer.node.id,
    ...(input ? { port: input.port } : {}),
    ...(setting ? { path: setting.path } : {}),
    inside: { node, ...place },
    message: `${rest.message} (At ${node}, inside ${around.map((one) => `“${instanceName(expansion, one)}”`).join(' → ')}.)`,
    ...fixes,
  }
}

/** Translates a fix of the expanded graph for the graph on the canvas. Returns undefined if it changes what a custom brick does not expose. */
export function locateFix(expansion: Expansion, fix: Fix): Fix | undefined {
  const isInside = (id: string) => expansion.parents.has(id)
  switch (fix.kind) {
    case 'add-node': {
      const inputs: Record<string, PortRef> = {}
      for (const [port, inner] of Object.entries(fix.inputs ?? {})) {
        const from = outerOutput(expansion, inner)
        if (!from) return undefined
        inputs[port] = from
      }
      return fix.inputs ? { ...fix, inputs } : fix
    }
    // This fix unpacks the custom bricks that it changes.
    case 'use-sources':
      return fix
    case 'insert': {
      if (fix.extraWire && isInside(fix.extraWire.from.node)) return undefined
      // A brick before an input that fans out would also change the other ports behind it.
      const to = outerInput(expansion, fix.on.to)
      return to && countEnds(expansion, to) === 1 ? { ...fix, on: { to } } : undefined
    }
    case 'remove-wire': {
      const to = outerInput(expansion, fix.to)
      return to && { ...fix, to }
    }
    case 'add-wire': {
      const [from, to] = [outerOutput(expansion, fix.from), outerInput(expansion, fix.to)]
      return from && to && { ...fix, from, to }
    }
    case 'add-bricks':
      return fix.wires.some(({ from, to }) => isInside(from.node) || isInside(to.node)) ||
        fix.nodes.some(({ id }) => isInside(id) || expansion.instances.has(id))
        ? undefined
        : fix
    case 'set-config': {
      const setting = outerSetting(expansion, fix.node, fix.path)
      return setting?.isWhole ? { ...fix, node: setting.node, path: setting.path } : undefined
    }
    case 'set-settings': {
      if (isInside(fix.node)) return undefined
      if (!fix.wire) return fix
      const to = outerInput(expansion, fix.wire.to)
      return to && { ...fix, wire: { ...fix.wire, to } }
    }
    case 'enable-node': {
      const [outer] = instancesAround(expansion, fix.node)
      return outer ? outer.node.disabled && { ...fix, title: `Enable ${outer.definition.name}`, node: outer.node.id } : fix
    }
    default:
      return isInside(fix.node) ? undefined : fix
  }
}

const isSame = (a: PortRef, b: PortRef): boolean => a.node === b.node && a.port === b.port
const inputAt = ({ inputs }: Instance, ref: PortRef) => [...inputs].find(([, ends]) => ends.some((end) => isSame(end, ref)))?.[0]

function outerInput(expansion: Expansion, ref: PortRef): PortRef | undefined {
  const parent = expansion.parents.get(ref.node)
  if (!parent) return ref
  const port = inputAt(parent, ref)
  return port === undefined ? undefined : outerInput(expansion, { node: parent.node.id, port })
}

function countEnds(expansion: Expansion, { node, port }: PortRef): number {
  const ends = expansion.instances.get(node)?.inputs.get(port)
  return ends ? ends.reduce((sum, end) => sum + countEnds(expansion, end), 0) : 1
}

function outerOutput(expansion: Expansion, ref: PortRef): PortRef | undefined {
  const parent = expansion.parents.get(ref.node)
  if (!parent) return ref
  const port = [...parent.outputs].find(([, from]) => isSame(from, ref))?.[0]
  return port === undefined ? undefined : outerOutput(expansion, { node: parent.node.id, port })
}

/** `isWhole` is false if the outer setting is only a part of the inner one, so that a value for one is no value for the other. */
function outerSetting(
  expansion: Expansion,
  node: string,
  path: string,
  isWhole = true,
): { node: string; path: string; isWhole: boolean } | undefined {
  const parent = expansion.parents.get(node)
  if (!parent) return { node, path, isWhole }
  const input = path.startsWith(`${INPUT_VALUES}.`) && inputAt(parent, { node, port: path.slice(INPUT_VALUES.length + 1) })
  if (input) return outerSetting(expansion, parent.node.id, `${INPUT_VALUES}.${input}`, isWhole)
  const row = parent.rows?.get(node)
  if (row && Object.hasOwn(row.values, path)) return outerSetting(expansion, parent.node.id, `${ROWS}.${row.at}.${path}`, isWhole)
  for (const { name, settings } of parent.parameters)
    for (const binding of settings.filter((one) => one.node === node)) {
      const bound = binding.path.join('.')
      if (`${path}.`.startsWith(`${bound}.`) || bound.startsWith(`${path}.`))
        return outerSetting(expansion, parent.node.id, name, isWhole && bound === path && binding.text === undefined)
    }
  return undefined
}
