import { type Binding, detachSetting, type Graph, type Parameter } from '@/engine/core'

/** A setting of a brick, as a parameter refers to it. */
export type Setting = Pick<Binding, 'node' | 'path'>

/** Whether a binding is for a setting, or for something inside it. */
export const isWithin = (binding: Setting, { node, path }: Setting): boolean =>
  binding.node === node && path.every((key, at) => binding.path[at] === key)

/** Returns the parameters that fill a setting, or something inside it. */
export const parametersWithin = ({ meta }: Graph, setting: Setting): Parameter[] =>
  meta.parameters?.filter(({ settings }) => settings.some((binding) => isWithin(binding, setting))) ?? []

/** Detaches a setting, and everything inside it, from its parameters. */
export const detachWithin = (graph: Graph, setting: Setting): Graph =>
  parametersWithin(graph, setting)
    .flatMap(({ settings }) => settings.filter((binding) => isWithin(binding, setting)))
    .reduce(detachSetting, graph)
