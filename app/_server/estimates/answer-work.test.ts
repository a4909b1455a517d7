import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { firstGas, settleGas } from '@/engine/protocol/settle/gas'
import { ANSWER_WORK } from './answer-work'

const kind = { generation: 2, keepsAll: true } as const
const rows = readFileSync('docs/reference/figures.md', 'utf8').split('\n')

test.each([
  ['functions', '| Functions,'],
  ['vrf', '| VRF,'],
] as const)('the estimates for %s are within 2 % of the published benchmark', (protocol, start) => {
  const cells = rows.find((row) => row.startsWith(start))?.split(' | ') ?? []
  const [answer = 0, firstAnswer = 0] = cells.slice(2).map((cell) => Number(cell.replaceAll(',', '')))
  const work = ANSWER_WORK[protocol]
  expect(Math.abs((settleGas(4, kind) + work.later.gas) / answer - 1)).toBeLessThan(0.02)
  expect(Math.abs((firstGas(4, kind).settlement + work.first.gas) / firstAnswer - 1)).toBeLessThan(0.02)
})
