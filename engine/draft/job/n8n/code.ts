import { entryOf, textOf } from '../data'
import { scripted } from '../flow/flow'
import { differencesOf, isProvided, preamble, readCode } from '../flow/read-code'
import { refuse } from '../flow/refusal'
import { get, ITEM, joined, js, narrow, object, type Path, type Term } from '../flow/term'
import { isItemCall, type Scope, type Step } from './expression'

const REMEMBERS = 'Its code remembers between runs, and a Script does not. Use Previous, Hysteresis or Dedupe.'
const ADVICE = {
  $getWorkflowStaticData: REMEMBERS,
  getWorkflowStaticData: REMEMBERS,
  $: 'Its code takes values from other nodes. Wire them to a Script.',
  $node: 'Its code takes values from other nodes. Wire them to a Script.',
}
const SHIMS = {
  items: '$all',
  item: '$all[0].json',
  $json: '$all[0].json',
  $input: '{ item: $all[0], all: () => $all, first: () => $all[0], last: () => $all.at(-1) }',
}

/** Whether a node runs once for all items. */
export const takesAll = ({ node, parameters }: Pick<Scope, 'node' | 'parameters'>): boolean =>
  node.type === 'aggregate' || node.type === 'function' || (node.type === 'code' && parameters.mode !== 'runOnceForEachItem')

/** What a path such as `$input.first().json.a` reads of an item. */
function inItem([name, ...rest]: Path): Path {
  if (name === '$json' || name === 'item') return rest
  const [, json, ...path] = rest[0] === 'all()' ? rest.slice(1) : rest
  return json === 'json' ? path : []
}

/** The list of a node’s input items, reduced to `paths`. Only a reply that n8n splits into items is spread. */
export function itemsOf(scope: Scope, paths: readonly Path[]): Term {
  const { data, items = [data] } = scope.message
  const lists = items.map((item) =>
    takesAll(scope) && item.kind === 'part' && item.path.at(-1) === ITEM
      ? js`...[${narrow(
          { ...item, path: item.path.slice(0, -1) },
          paths.map((path) => [ITEM, ...path]),
        )}].flat()`
      : narrow(item, paths),
  )
  return js`[${joined(lists, ', ')}]`
}

/** Code, Function and Function Item. */
export const code: Step = (scope) => {
  const { parameters, message, node } = scope
  if (textOf(parameters.language).startsWith('python')) refuse('Its code is Python, and a Script takes JavaScript.')
  if (message.split && takesAll(scope))
    refuse('It takes several items at once that went separate ways here. Put it right behind the Merge.')
  const source = textOf(parameters.jsCode ?? parameters.functionCode) || refuse('It has no code.')
  const read = readCode(source, { aliases: true, steps: isItemCall })
  const uses = read.uses.filter((use) => !isProvided(use))
  const shims = { ...SHIMS, ...(node.type === 'code' && { item: '$all[0]' }) }
  for (const {
    path: [name = ''],
  } of uses)
    if (!entryOf(shims, name)) refuse(entryOf(ADVICE, name) ?? `Its code uses ${name}, which a Script does not have.`)
  if (/\bbinary\b/.test(source)) refuse('Its code works with files.')
  for (const how of differencesOf(read)) scope.differs(how)
  const reassigned = read.undeclared.filter((name) => entryOf(shims, name))
  const names = [...new Set([...uses.map(({ path: [name = ''] }) => name), ...reassigned])]
  const paths = [...uses.map(({ path }) => (node.type === 'code' && path[0] === 'item' ? [] : inItem(path))), ...reassigned.map(() => [])]
  const given = names.length > 0 ? js`const $all = ${itemsOf(scope, paths)}.map((json) => ({ json }))\n  ` : ''
  const shim = names.map((name) => `let ${name} = ${entryOf(shims, name)}\n  `).join('')
  const body = js`${given}${shim}${preamble(read, names)}const $result = (() => {\n${source}\n  })()
  const $items = [$result ?? []].flat().map((item) => item.json ?? item)
  return $items.length > 0 && JSON.parse(JSON.stringify($items))`
  const { result, failure, failed, passed, draw } = scripted(scope, { ...message, items: undefined }, body)
  return {
    became: 'Script',
    out: [{ ...passed, data: get(result, ITEM) }],
    ...(failed && { failed: { ...failed, data: object({ error: get(failure, 'message') }, message.data) } }),
    draw,
  }
}
