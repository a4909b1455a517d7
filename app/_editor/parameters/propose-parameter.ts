import type { Brick } from '@/bricks/kit'
import { truncate } from '@/bricks/kit'
import {
  type Binding,
  explainMisfit,
  findDefinition,
  freeName,
  type Graph,
  type GraphNode,
  INPUT_VALUES,
  inputValues,
  type Json,
  type Parameter,
  ROWS,
  TARGET_CHAIN,
  TARGET_CONTRACT,
  type Target,
  valueAt,
} from '@/engine/core'
import { defaultOf, formFields } from '../inspector/schema-fields'
import { parameterTypeOf } from './fields/resolve-field'

type ParameterDescription = Pick<Parameter, 'label' | 'type' | 'choices'> & { help?: string | undefined }

/** Proposes a parameter for a setting of a built-in or custom brick. Its default is the setting’s value, so adding it changes no result. */
export function proposeParameter(graph: Graph, node: GraphNode, brick: Brick, fieldName: string): Parameter {
  const setting = { node: node.id, path: [fieldName] }
  const value = valueAt(node.config, [fieldName])
  const definition = findDefinition(graph.meta.definitions, node)
  const inner = definition?.parameters.find(({ name }) => name === fieldName)
  if (inner) return propose(graph, setting, inner, value ?? inner.default)
  if (definition?.repeat && fieldName === ROWS) return propose(graph, setting, { label: definition.repeat.label, type: 'list' }, value)
  const field = definition ? undefined : formFields(brick).find(({ name }) => name === fieldName)
  if (!field) return propose(graph, setting, { label: fieldName, type: 'json' }, value)
  const { title = fieldName, description: help, enum: choices } = field.schema
  const described = { label: title, help, type: parameterTypeOf(field), ...(choices ? { choices: [...choices] } : {}) }
  const proposed = propose(graph, setting, described, value ?? defaultOf(field))
  // Some number fields also take words or units, which only a text can hold.
  return proposed.type === 'decimal' && explainMisfit(proposed, proposed.default ?? '') ? { ...proposed, type: 'text' } : proposed
}

/** Proposes a parameter for the value typed into an input. `types` are the wire types that the input accepts. */
export function proposeInputParameter(graph: Graph, node: GraphNode, port: string, label: string, types: string): Parameter {
  const setting = { node: node.id, path: [INPUT_VALUES, port] }
  return propose(graph, setting, { label, type: types === 'decimal' ? 'decimal' : 'text' }, valueAt(inputValues(node), [port]))
}

const TARGET_FIELDS = {
  chain: { key: TARGET_CHAIN, label: 'Target chain', help: 'The chain that the workflow writes to.', type: 'chain' },
  contract: { key: TARGET_CONTRACT, label: 'Target contract', help: 'The contract that the workflow calls.', type: 'text' },
} as const

/** Proposes a parameter for the chain or the contract that a settle brick writes to. */
export function proposeTargetParameter(graph: Graph, node: GraphNode, field: keyof Target = 'chain'): Parameter {
  const { key, ...described } = TARGET_FIELDS[field]
  return propose(graph, { node: node.id, path: [key] }, described, valueAt(graph.meta.targets, [node.id, 0, field]))
}

function propose(graph: Graph, setting: Binding, { label, help, type, choices }: ParameterDescription, value: Json | undefined): Parameter {
  const usedNames = graph.meta.parameters?.map(({ name }) => name) ?? []
  return {
    name: freeName(label, usedNames),
    label: truncate(label, 80),
    ...(help ? { help: truncate(help, 300) } : {}),
    type,
    ...(choices ? { choices } : {}),
    ...(value === undefined ? {} : { default: value }),
    settings: [setting],
  }
}
