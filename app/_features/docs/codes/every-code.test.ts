import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { CAUSES } from '@/engine/core'
import { SHORT_OF_FUNDS } from '@/engine/protocol/settle/safe-batch/short-of-funds'
import { codeGroups } from '../codes'

const root = path.resolve(import.meta.dirname, '../../../..')

/** Sources that can name a code: not the tests, what tests alone use, what is generated, nor the explanations. */
const sources = ['engine', 'bricks', 'app'].flatMap((folder) =>
  readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((file) => path.join(folder, file))
    .filter((file) => /\.tsx?$/.test(file) && !/\.(?:test|fixture|gen)\.tsx?$/.test(file) && !file.startsWith('app/_features/docs/')),
)

// A code is the first thing a Fault or a diagnostic is given, or a field called `code`; a fallback or a choice names several.
const GIVEN = /(?:new (?:Fault|ContentFault|TextFault|Refusal|ApiError)|\b(?:report|refuse|importError|localProblem))\(\s*([^,()]*?),/g
const FIELD = /\bcode: ([^,;\n]*)/g
const CHOICE = /\bcode = .*\? ('[a-z_]+' : '[a-z_]+')/g
const QUOTED = /'([a-z][a-z\d]*(?:_[a-z]+)*)'/g

/** These are no error codes: zod’s name for an issue of our own, and the kinds of bytecode that `phat inspect` reports. */
const FOREIGN = new Set(['custom', 'code', 'feed', 'group', 'foreign', 'none'])

const raised = new Map<string, string>()
for (const file of sources) {
  const text = readFileSync(path.join(root, file), 'utf8')
  for (const pattern of [GIVEN, FIELD, CHOICE])
    for (const [, given = ''] of text.matchAll(pattern))
      for (const [, code = ''] of given.matchAll(QUOTED)) if (!FOREIGN.has(code)) raised.set(code, file)
}

// Several modules decide by this code, so they share a constant.
raised.set(SHORT_OF_FUNDS, 'a constant')

// Alerts with these causes carry the code of the error behind them.
const WITHOUT_OWN_CODE = ['run_failed', 'transaction_stuck', 'transaction_cancelled', 'events_skipped']
for (const [cause, { alert }] of Object.entries(CAUSES))
  if ('afterMs' in alert && !WITHOUT_OWN_CODE.includes(cause)) raised.set(alert.code ?? cause, 'CAUSES')

const explained = new Set(codeGroups.flatMap(({ codes }) => Object.keys(codes)))

describe('the explained codes and the source', () => {
  it('explain every code that a Fault or a diagnostic carries', () => {
    expect([...raised].filter(([code]) => !explained.has(code)).map(([code, file]) => `${code} (${file})`)).toEqual([])
  })
  it('explain no code that nothing carries', () => {
    expect([...explained].filter((code) => !raised.has(code))).toEqual([])
  })
  it('find codes in each of the ways they are written', () => {
    // Plain, on the next line, from a brick’s check, as a diagnostic, as a fallback, and as a choice of two.
    for (const code of ['http_status', 'relayer_empty', 'too_often', 'state_unagreed', 'empty_graph', 'engine_down'])
      expect(raised.has(code), code).toBe(true)
  })
})
