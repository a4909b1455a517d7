import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { BASE_MARK, MARKS, PLACES } from './mark.mjs'

const WORD = BASE_MARK.slice(1)
/** A page brings its data in pieces, which are cut anywhere: also within a mark. */
const PIECE = /<script>self\.__next_f\.push\(\[1,"([^<]*)"\]\)<\/script>/g
const PIECES = new RegExp(`(?:${PIECE.source})+`, 'g')

/**
 * Makes a web app that was built for the mark one for the root, and notes every change, so that `placeWeb` can put any path there.
 * @param {string} web @throws where the mark stands so that no other path can take its place
 */
export function takeOutMark(web) {
  const built = readdirSync(path.join(web, '.next'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(web, path.join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
  /** @type {Record<string, import('./mark.mjs').Place[]>} */
  const all = {}
  for (const file of ['server.js', ...built]) {
    // One letter a byte, whatever the file holds.
    const read = readFileSync(path.join(web, file), 'latin1')
    const marked = file.endsWith('.html') ? joinPieces(read) : read
    if (!marked.includes(WORD)) continue
    const { text, places } = file === '.next/routes-manifest.json' ? routesAtRoot(marked) : atRoot(marked)
    const data = file.endsWith('.html') ? text.match(PIECE)?.join('').replace(PIECE, '$1') : undefined
    if (text.includes(WORD) || data?.includes(WORD) || (file.endsWith('.rsc') && isCounted(marked)))
      throw new Error(
        `${file} has the app’s path encoded, cut, or within a long text, where it cannot be replaced. Call atBase() for that text in the browser.`,
      )
    writeFileSync(path.join(web, file), text, 'latin1')
    all[file] = places
  }
  writeFileSync(path.join(web, PLACES), JSON.stringify(all))
}

/** @param {string} html */
const joinPieces = (html) => html.replace(PIECES, (pieces) => `<script>self.__next_f.push([1,"${pieces.replace(PIECE, '$1')}"])</script>`)

/** React sends a long text after the count of its bytes, which another path would make wrong. @param {string} rows */
const isCounted = (rows) =>
  [...rows.matchAll(/[0-9a-f]:T([0-9a-f]+),/g)].some(({ 0: head, 1: bytes, index }) =>
    rows.slice(index, index + head.length + Number.parseInt(bytes, 16)).includes(WORD),
  )

/** @param {string} marked */
function atRoot(marked) {
  /** @type {import('./mark.mjs').Place[]} */
  const places = []
  let lost = 0
  const text = marked.replace(MARKS, (mark, _slash, at) => {
    // The address of the first page is the path alone, and at the root a slash.
    const isHome = /(href=|"location": ?)"$/.test(marked.slice(Math.max(0, at - 16), at)) && marked[at + mark.length] !== '/'
    const left = isHome ? '/' : ''
    places.push([at - lost, left.length, mark])
    lost += mark.length - left.length
    return left
  })
  return { text, places }
}

/** Next.js leads from `/path/` to `/path`; at the root that would lead nowhere. @param {string} marked */
function routesAtRoot(marked) {
  const routes = JSON.parse(marked)
  const redirects = routes.redirects.filter(({ destination }) => destination !== BASE_MARK)
  const { text } = atRoot(JSON.stringify({ ...routes, redirects }))
  return { text, places: [[0, text.length, marked]] }
}
