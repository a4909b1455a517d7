import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { brickFile, definitionOfGraph } from '../workflow/graph/custom/brick-file'
import { type Graph, graphSchema } from '../workflow/graph/graph'
import { withParameters } from '../workflow/graph/parameters/apply-parameters'
import { anyBrick, bricks, customBrick, workflow } from './index'

const root = path.resolve(import.meta.dirname, '../..')
const readJson = (file: string) => JSON.parse(readFileSync(path.join(root, file), 'utf8'))

/** The brick file of a custom brick that reads a number and refuses a stale reply. */
export function freshNumberFile(maxAgeMs = 300_000): Graph {
  const inside = workflow('Fresh number')
  const api = inside.add('api', bricks.httpFetch.v3({ url: 'https://api.example.com/price' }))
  const fresh = inside.add('fresh', bricks.maxAge.v1({ path: '$.time', maxAgeMs }, { value: api.body }))
  inside.add('select', bricks.jsonSelect.v4({ path: '$.price' }, { json: fresh.value }))
  inside.addParameter('url', { label: 'URL', type: 'text', settings: [{ node: 'api', path: ['url'] }] })
  const header = { id: 'custom:fresh-number', version: 1, name: 'Fresh number', icon: 'clock', help: '' }
  const inputs = [{ name: 'run', label: 'Run', type: 'signal', to: [{ node: 'api', port: 'run' }] }]
  const outputs = [{ name: 'value', label: 'Value', type: 'decimal', from: { node: 'select', port: 'value' } }]
  return brickFile(definitionOfGraph(inside.toJSON(), { ...header, inputs, outputs }))
}

/** Quotes, escapes and invisible characters that could end a literal or change on the way through source code. */
export const AWKWARD_TEXT = `'"\`\${x}\\ \\\${y} */ </script>\r\n\u2028\u202e\0\t1 é 😀`

/** A workflow with awkward ids and texts, fixed input values, a disabled brick, a confirmed reader, parameters, and two custom bricks with one id. */
function awkwardGraph(): Graph {
  const flow = workflow(AWKWARD_TEXT, { summary: AWKWARD_TEXT.replace('\n', ''), tags: ["it's"] })
  const trigger = flow.add('default', bricks.manual.v1())
  const first = flow.add('1st', customBrick(freshNumberFile())({ url: 'https://a.example.com/' }, { run: trigger.run }))
  const second = flow.add('flow', customBrick(freshNumberFile(60_000))({}, { run: trigger.run }))
  const off = flow.add('-', anyBrick('json-select', 1)({ as: 'text' }, { json: second.value }), { disabled: true })
  const inputs = { a: 'decimal', b: 'decimal', c: 'decimal' } as const
  const sum = flow.add('a_b', bricks.formula.v2({ expression: 'a + b + c', inputs }, { a: first.value, b: off.value, c: '1.5' }))
  const agree = flow.add('a-b', bricks.median.v1({}, { value: sum.result }))
  flow.add('constructor', bricks.feedWrite.v1({}, { value: agree.value }))
  const text = flow.add('bricks', bricks.constant.v1({ type: 'text', value: AWKWARD_TEXT }))
  flow.add('toString', bricks.httpSend.v1({ url: 'https://hooks.example.com/', headers: { 'x-a': '`' } }, { body: text.value }))
  const table = flow.add('table', bricks.httpFetch.v4({ url: 'https://c.example.com/', expect: 'text' }, { run: trigger.run }))
  const confirmed = {
    csv: { delimiter: 'comma', headerRow: 1 },
    value: { path: '$[*]["Mid price"]', as: 'decimal' },
    time: { paths: ['$[*].Time'], format: 's' },
    rows: { take: 'all', where: { '$[*].Metal': AWKWARD_TEXT }, changes: 'any' },
  } as const
  const rows = flow.add('rows', bricks.csv.v4({ confirmed }, { value: table.text }))
  const mean = flow.add('mean', bricks.list.v2({ operation: 'mean' }, { value: rows.value }))
  flow.add('age', bricks.maxAge.v1({}, { value: mean.value, time: rows.time }))
  flow.setTargets('constructor', [{ chain: 'eip155:1', contract: 'feed' }])
  flow.addParameter('chain', { label: 'Chain', type: 'chain', settings: [{ node: 'constructor', path: ['$target'] }] })
  flow.addParameter('c', { label: 'Offset', type: 'decimal', default: '2', settings: [{ node: 'a_b', path: ['$inputs', 'c'] }] })
  const url = { node: 'toString', path: ['url'], text: 'https://hooks.example.com/{{room}}' }
  flow.addParameter('room', { label: 'Room', type: 'text', default: 'a b', settings: [url] })
  return flow.toJSON()
}

/** Every template with its parameters, every brick’s example, and an awkward graph, by a name that can be a file’s. */
export function sampleGraphs(): [string, Graph][] {
  const templates = readdirSync(path.join(root, 'public/templates')).map((file): [string, Graph] => {
    const graph = graphSchema.parse(readJson(`public/templates/${file}`))
    return [`template-${path.parse(file).name}`, withParameters(graph, readJson(`public/template-parameters/${file}`))]
  })
  const examples = readdirSync(path.join(root, 'bricks'))
    .filter((id) => existsSync(path.join(root, 'bricks', id, 'example.json')))
    .map((id): [string, Graph] => [`example-${id}`, graphSchema.parse(readJson(`bricks/${id}/example.json`))])
  return [...templates, ...examples, ['awkward', awkwardGraph()]]
}
