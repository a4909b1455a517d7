import { Fault } from '../kit'
import { isAttribute, subtree, type XmlNode } from '../kit/documents/xml-document'
import { unicodePattern } from '../kit/standards/unicode/pattern'

/** One step of a path. `deep` is set after `//`. */
export interface Step {
  deep: boolean
  name: string
  filters: ({ position: number | 'last' } | { name: string; equals: string })[]
}

const NAME = '@?(?:[\\p{L}_][\\p{L}\\p{N}_.-]*:)?[\\p{L}_][\\p{L}\\p{N}_.-]*'
const STEP = unicodePattern(new RegExp(`^(//?)(${NAME}|\\*)`, 'u'))
const FILTER = unicodePattern(
  new RegExp(`^\\[\\s*(?:([1-9]\\d*)|last\\(\\)|(${NAME})\\s*=\\s*(?:'([^']*)'|"([^"]*)"|([\\w.-]+)))\\s*\\]`, 'u'),
)
const MAX_STEPS = 16

/** Parses a path in the supported subset of XPath. A path without a leading slash starts anywhere. @throws {Fault} `bad_path`. */
export function parsePath(path: string): Step[] {
  let rest = path
    .trim()
    .replace(/\/text\(\)$/, '')
    .replace(/^(?:\.\/\/|(?!\/))/, '//')
  const steps: Step[] = []
  for (let step = STEP.exec(rest); step; step = STEP.exec(rest)) {
    rest = rest.slice(step[0].length)
    const filters: Step['filters'] = []
    for (let filter = FILTER.exec(rest); filter; filter = FILTER.exec(rest)) {
      rest = rest.slice(filter[0].length)
      const [, position, name, single, double, bare] = filter
      filters.push(
        name === undefined ? { position: position ? Number(position) : 'last' } : { name, equals: single ?? double ?? bare ?? '' },
      )
    }
    steps.push({ deep: step[1] === '//', name: step[2] ?? '', filters })
  }
  if (rest === '' && steps.length <= MAX_STEPS) return steps
  const problem = rest === '' ? `has more than ${MAX_STEPS} steps` : `has a syntax error at “${rest.slice(0, 40)}”`
  throw new Fault('bad_path', `The path ${problem}.`, { remedy: "Write a path such as Point/price or Cube[@currency='USD']/@rate." })
}

/** A name without a prefix matches in every namespace. A name with a prefix matches as the document writes it. */
function hasName(node: XmlNode, name: string): boolean {
  if (name === '*') return !isAttribute(node)
  return name === node.name || (node.prefix !== '' && name === node.name.replace(/^@?/, `$&${node.prefix}:`))
}

function childrenAt(parent: XmlNode, { name, filters }: Step): XmlNode[] {
  return filters.reduce(
    (nodes, filter) => {
      if ('position' in filter) return filter.position === 'last' ? nodes.slice(-1) : nodes.slice(filter.position - 1, filter.position)
      return nodes.filter(({ children }) => children.some((child) => hasName(child, filter.name) && child.text === filter.equals))
    },
    parent.children.filter((child) => hasName(child, name)),
  )
}

/** Returns the nodes and their descendants, each once. `nodes` must be in document order. */
function withDescendants(nodes: readonly XmlNode[]): XmlNode[] {
  const all: XmlNode[] = []
  for (const node of nodes) if (node.order > (all.at(-1)?.order ?? -1)) subtree(node, all)
  return all
}

/**
 * Returns the nodes at a path, in document order. `lacking` are the elements that have the same path as a match’s parent but no matching
 * child, such as a `Point` without a price.
 */
export function followPath(document: XmlNode, steps: readonly Step[]): { matches: XmlNode[]; lacking: XmlNode[] } {
  let matches = [document]
  let lacking: XmlNode[] = []
  for (const [at, step] of steps.entries()) {
    const parents = step.deep ? withDescendants(matches) : matches
    matches = parents.flatMap((parent) => childrenAt(parent, step)).sort((a, b) => a.order - b.order)
    // Missing children are not reported for a step with a filter, which omits items on purpose, or for the first of several steps, which
    // only locates the items.
    if (step.filters.length > 0) lacking = []
    else if (at > 0 || steps.length === 1) lacking = lacking.concat(parentsWithout(parents, matches))
  }
  return { matches, lacking }
}

function parentsWithout(parents: readonly XmlNode[], matches: readonly XmlNode[]): XmlNode[] {
  const matchedParents = new Set(matches.flatMap(({ parent }) => parent ?? []))
  const unmatchedParents = parents.filter((parent) => !matchedParents.has(parent))
  const paths = new Set(unmatchedParents.length === 0 ? [] : [...matchedParents].map(({ path }) => path))
  return unmatchedParents.filter((parent) => paths.has(parent.path))
}
