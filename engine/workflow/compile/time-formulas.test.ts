import { expect, test } from 'vitest'
import { fixesOf } from '../graph/diagnostic'
import { applyUpgrades, upgradeFixOf } from '../graph/upgrade'
import { compile } from './compile'
import { graphOf } from './safe-calls.fixture'
import { catalogue } from './unverified.fixture'

type Source = [ref: string, settings: Record<string, unknown>]

const CONTRACT: Source = [
  'evm-read@1',
  { chain: 'eip155:1', mode: 'call', contract: `0x${'77'.repeat(20)}`, function: 'unlockTime() returns (uint256)' },
]
const COMPUTED: Source = ['formula@3', { expression: '1893456000 * 1000', inputs: {} }]

function lockGraph(version: number, source: Source) {
  const output = source === CONTRACT ? 'value' : 'result'
  const lock: Source = [`formula@${version}`, { expression: 'now >= unlock', inputs: { now: 'time', unlock: 'decimal' } }]
  return graphOf({ tick: ['interval@1'], source, agree: ['identical@1'], lock }, [
    'tick.run > source.run',
    `source.${output} > agree.value`,
    'agree.value > lock.unlock',
    'tick.scheduled > lock.now',
  ])
}

const findingsIn = (graph: ReturnType<typeof graphOf>) => compile(graph, catalogue).diagnostics.filter(({ node }) => node === 'lock')

test('an earlier version’s number beside a time needs a confirmation, and then its unit', () => {
  const graph = lockGraph(2, CONTRACT)
  const findings = findingsIn(graph)
  expect(findings).toContainEqual(expect.objectContaining({ code: 'brick_changed', severity: 'error' }))
  const upgrades = findings.flatMap((finding) => upgradeFixOf(finding) ?? [])
  expect(findingsIn(applyUpgrades(graph, upgrades))).toMatchObject([{ code: 'time_unit' }])
})

test('the newest version refuses the number, and offers both units', () => {
  const findings = findingsIn(lockGraph(3, COMPUTED))
  expect(findings).toMatchObject([{ code: 'time_unit', severity: 'error' }])
  expect(findings.flatMap(fixesOf).map(({ title }) => title)).toEqual(['Read unlock as Unix seconds', 'Read unlock as Unix milliseconds'])
})
