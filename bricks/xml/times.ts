import { Fault } from '../kit'
import { isAttribute, lineage, subtree, type XmlNode } from '../kit/documents/xml-document'
import { bothEnds, isDate, type RowTimes } from '../kit/tables/row-times'
import { followPath, parsePath, type Step } from './path'

type NodeTimes = RowTimes<{ node: XmlNode; place: string }>

/** Parses “Time path”. A leading `../` is not needed, because the ancestors are searched anyway. @throws {Fault} `bad_path`. */
export const parseTimePath = (path: string): Step[] => parsePath(path.trim().replace(/^(?:\.\.?\/(?!\/))+/, ''))

/** Returns the times at a path, each for the matches in its own item. */
export function timesAt(document: XmlNode, matches: readonly XmlNode[], path: string): NodeTimes {
  const steps = parseTimePath(path)
  // A filter such as field[@name='date'] selects a sibling of the value, so the time belongs to an element above it.
  const filtered = steps.findIndex(({ filters }) => filters.length > 0)
  return timesOf(followPath(document, steps).matches, matches, path, filtered < 0 ? 1 : steps.length - filtered)
}

/** Returns the times in the nodes that are like the date nearest to a match. */
export function guessTimes(document: XmlNode, match: XmlNode): NodeTimes | undefined {
  const near = lineage(match).flatMap(({ children }) => children.slice(0, 30).filter((child) => child.children.every(isAttribute)))
  const date = near.find(({ text }) => isDate(text))
  if (!date) return undefined
  const alike = subtree(document).filter(({ path }) => path === date.path)
  return new Set(alike.map(({ parent }) => parent)).size === alike.length ? timesOf(alike, [match], date.name, 1, 'guessed') : undefined
}

/**
 * Gives each time to the nearest element above it that is of a kind that holds matches. So an item without a time never gets the time of
 * another item, but it does get that of its group or of the document.
 */
function timesOf(nodes: readonly XmlNode[], matches: readonly XmlNode[], name: string, levelsUp: number, guessed?: 'guessed'): NodeTimes {
  const holders = new Set([...new Map(matches.map((node) => [node.path, node])).values()].flatMap(lineage).map(({ path }) => path))
  const owned = new Map<XmlNode | undefined, Set<string>>()
  for (const node of nodes) {
    const owner = lineage(node).find(({ path }, level) => level >= levelsUp && holders.has(path))
    owned.set(owner, (owned.get(owner) ?? new Set<string>()).add(node.text))
  }
  return {
    sample: bothEnds(nodes).map(({ text }) => text),
    of({ node, place }) {
      const [text = '', other] = lineage(node).flatMap((element) => owned.get(element) ?? [])[0] ?? []
      if (other !== undefined && !guessed)
        throw new Fault('path_ambiguous', `“${name}” matches several times for ${place}, such as “${text}” and “${other}”.`, {
          remedy: 'Make “Time path” more specific, so that it selects one time in each item.',
        })
      return { text, place: `“${name}” of ${place}` }
    },
  }
}
