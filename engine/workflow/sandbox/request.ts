import { sha256 } from '@noble/hashes/sha2.js'
import { plainValue, type ScriptRequest, sourceJson } from '../../../bricks/kit'
import type { Locate } from './reply'

const HEAD = '(function(inputs){"use strict";'
const TAIL = '\n;if(typeof main==="function")return main(inputs)\n})'

/** Builds the argument of the prelude’s `call`: the code, its inputs, and the seed of its random numbers. */
export function writeRequest({ inputs, seed }: ScriptRequest, code: string): string {
  const given = sourceJson({ inputs: plainValue(inputs), random: randomState(seed) })
  return `${JSON.stringify({ head: HEAD, code, tail: TAIL }).slice(0, -1)},${given.slice(1)}`
}

/** Returns a function that maps the interpreter’s positions to the user’s code. A position past the end is clamped to the end. */
export function locateIn(code: string): Locate {
  const lines = code.split('\n')
  return (line, column) => {
    if (line < 1 || column < 1) return undefined
    const last = lines.at(-1) ?? ''
    if (line > lines.length) return { line: lines.length, column: last.length + 1 }
    return { line, column: line === 1 ? Math.max(1, column - HEAD.length) : column }
  }
}

/** Derives the random generator’s state from the seed: four words, not all zero. */
function randomState(seed: string): number[] {
  const hash = new DataView(sha256(new TextEncoder().encode(seed)).buffer)
  return [hash.getUint32(0) | 1, hash.getUint32(4), hash.getUint32(8), hash.getUint32(12)].map((word) => word >>> 0)
}
