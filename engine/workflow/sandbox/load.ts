import { inflateSync } from 'fflate'
import { decodeUtf8 } from '../../../bricks/kit/standards/encoding/utf'
import { Machine } from './machine'
import { once } from './once'
import { PRELUDE } from './prelude'

function bytesOf(deflated: string): Uint8Array<ArrayBuffer> {
  const text = atob(deflated)
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at)
  return new Uint8Array(inflateSync(bytes))
}

const loadModule = once(async () => WebAssembly.compile(bytesOf((await import('./quickjs.gen')).default)))

/** Loads the sandboxed interpreter that runs scripts. */
export const loadMachine = once(async () => new Machine(await loadModule(), PRELUDE))

// Enough memory pages to strip types without growing.
const STRIPPER_PAGES = 160

/** Loads the machine that strips types from TypeScript. It answers `{code}` with `{value}`, or with a fault. */
export const loadStripper = once(async () => {
  const bundle = decodeUtf8(bytesOf((await import('./typescript.gen')).default))
  const prelude = `(() => { ${bundle}
const { parse, stringify } = JSON
const read = (request) => {
  try {
    return { value: stripper.strip(parse(request).code) }
  } catch ({ message }) {
    const [, reason, line, column] = /^(?:Error transforming [^:]*: )?([^]*?)(?: \\((\\d+):(\\d+)\\))?$/.exec(message)
    return { fault: { kind: 'error', name: 'SyntaxError', message: reason, line: +(line ?? 0), column: +(column ?? 0) } }
  }
}
return { call: (request) => stringify(read(request)), settle: () => '' }
})()`
  return new Machine(await loadModule(), prelude, STRIPPER_PAGES)
})
