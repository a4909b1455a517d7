import type { Catalogue } from '../../../workflow/compile/catalogue'
import { compile } from '../../../workflow/compile/compile'
import type { Graph } from '../../../workflow/graph/graph'
import { type Chip, questionSchema } from '../../draft'
import { Unanswered } from './interview'

const PATH = /^path(?:-\d)?$/

/** Maps a brick to the topic whose value only that brick can fully validate. */
const TOPICS: Record<string, RegExp> = {
  cron: /^cron$/,
  'http-fetch': /^source(?:-\d)?$/,
  'json-select': PATH,
  csv: PATH,
  xml: PATH,
  'contract-write': /^signature$/,
  notify: /^hook|^server$/,
}

/** @throws {Unanswered} with the compiler’s message, for the topic that makes the graph fail to compile. */
export function askAboutCompileError(graph: Graph, catalogue: Catalogue, chips: readonly Chip[]): void {
  const error = compile(graph, catalogue).diagnostics.find(({ severity }) => severity === 'error')
  if (!error) return
  // An entry of Sources does the work of a request and a reader.
  const [, entry, part] = /^sources\.(\d)\.(\w+)/.exec(error.path ?? '') ?? []
  const own = graph.nodes.find(({ id }) => id === error.node)?.brick ?? ''
  const brick = own !== 'sources' ? own : part === 'request' ? 'http-fetch' : 'json-select'
  const matching = chips.filter(({ id }) => (TOPICS[brick] ?? /^threshold$/).test(id))
  // Of several sources, the second entry, request or reader belongs to the second topic.
  const alike = graph.nodes.filter((node) => TOPICS[node.brick]?.source === TOPICS[brick]?.source)
  const chip = (brick !== 'notify' && matching[Number(entry ?? alike.findIndex(({ id }) => id === error.node))]) || matching[0]
  if (!chip) throw new Error(`A drafted graph does not compile: ${error.message}`)
  throw new Unanswered({ ...questionSchema.parse(chip), problem: error.message })
}
