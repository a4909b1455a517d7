import type { Binding, Graph, Parameter } from '../graph'
import type { Json } from '../settings-path'
import { updateParameters } from './update-parameters'
import { readBinding, sameJson, targetFieldOf, withSetting } from './write-parameters'

/**
 * Updates a graph’s parameters after an edit of its bricks. A changed setting gives its value to its parameter, and so to the settings that
 * share it. A setting leaves its parameter when its brick is removed, its text is edited, or its list changes length. A setting
 * inside an item of such a list follows that item.
 */
export function syncParameters(before: Graph, after: Graph): Graph {
  const { parameters } = after.meta
  // An edit that changed the parameters has already written them.
  if (!parameters || parameters !== before.meta.parameters) return after
  const read = ({ nodes, meta: { targets } }: Graph, binding: Pick<Binding, 'node' | 'path'>) => readBinding({ nodes, targets }, binding)
  const moved = new Set<Binding>()
  /** Returns the binding at its item’s new position, or none if the item was removed. */
  function follow(binding: Binding): Binding[] {
    const { node, path } = binding
    const at = path.slice(0, -1).findIndex((key) => typeof key === 'number')
    if (at < 0) return [binding]
    const [old, now] = [before, after].map((graph) => read(graph, { node, path: path.slice(0, at) }))
    const from = Number(path[at])
    if (!Array.isArray(old) || !Array.isArray(now) || old.length === now.length) return [binding]
    const positionsIn = (list: Json[]) => list.flatMap((item, index) => (sameJson(item, old[from]) ? index : []))
    const to = positionsIn(now)[positionsIn(old).indexOf(from)]
    // An unknown item in its place is the same one, edited.
    if (to === undefined) return from < now.length && !old.some((item) => sameJson(item, now[from])) ? [binding] : []
    if (to === from) return [binding]
    const followed = { ...binding, path: path.with(at, to) }
    moved.add(followed)
    return [followed]
  }
  const isChanged = (binding: Binding) => !moved.has(binding) && !sameJson(read(before, binding), read(after, binding))
  const isListResized = ({ node, path }: Binding) =>
    path.some((key, at) => {
      const list = { node, path: path.slice(0, at) }
      return typeof key === 'number' && lengthOf(read(before, list)) !== lengthOf(read(after, list))
    })
  const isKept = (binding: Binding) =>
    after.nodes.some(({ id }) => id === binding.node) && !(isChanged(binding) && (binding.text !== undefined || isListResized(binding)))
  const isUntouched = (binding: Binding) => follow(binding)[0] === binding && isKept(binding) && !isChanged(binding)
  if (parameters.every(({ settings }) => settings.every(isUntouched))) return after

  const placed = parameters.map((parameter) => ({ ...parameter, settings: parameter.settings.flatMap(follow) }))
  const cleared: Binding[] = []
  const next = placed.flatMap(({ default: old, ...parameter }): Parameter[] => {
    const settings = parameter.settings.filter(isKept)
    const edited = settings.find(isChanged)
    const value = edited ? read(after, edited) : old
    if (edited && value === undefined) cleared.push(...settings.filter((one) => one.text === undefined && !targetFieldOf(one)))
    return settings.length === 0 ? [] : [{ ...parameter, settings, ...(value === undefined ? {} : { default: value }) }]
  })
  const nodes = after.nodes.map((node) =>
    cleared.reduce(
      (now, { node: id, path }) => (id === node.id && typeof path.at(-1) === 'string' ? withSetting(now, path, undefined) : now),
      node,
    ),
  )
  return updateParameters({ ...after, nodes, meta: { ...after.meta, parameters: placed } }, next)
}

const lengthOf = (value: Json | undefined): number | undefined => (Array.isArray(value) ? value.length : undefined)
