import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { confirmList, dryRun, type WorkflowSource } from '../../sdk'
import { graphOf, payListSettings } from '../../workflow/compile/safe-calls.fixture'
import { csvOf, LIST_URL, listGraph } from '../../workflow/source/pay-list/pay-list.fixture'
import { EXIT } from '../command'
import { command } from '../commands/confirm'
import { listArgumentsOf, readListChoices } from './list-flags'
import { readArguments } from './read-arguments'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-list-'))
afterAll(() => rmSync(folder, { recursive: true }))

const body = csvOf(['$20', '$75', '¥5000'])
const replies = { [LIST_URL]: { body } }

async function paidBy(workflow: WorkflowSource): Promise<number[]> {
  const { writes } = await dryRun(workflow, { replies, committee: 1 })
  return [...(writes[0]?.payload ?? '').matchAll(/a9059cbb0{24}(?:a1){20}(\w{64})/g)].map(([, word]) => Number(`0x${word}`) / 1e6)
}

test('the command and the SDK confirm a list alike, and a run pays what they showed', async () => {
  const [file, list] = [path.join(folder, 'pay.json'), path.join(folder, 'list.csv')]
  writeFileSync(file, JSON.stringify(listGraph('json')))
  writeFileSync(list, body)
  async function confirm(...args: string[]) {
    const lines: string[] = []
    vi.spyOn(console, 'log').mockImplementation((line) => void lines.push(line))
    return [await command.run([file, '--response', list, ...args]), lines.join('\n')]
  }
  expect(await confirm('--write')).toEqual([EXIT.different, expect.stringContaining('--currency USD  USD (2 of 3 rows)')])
  await expect(confirm('--value', 'amount')).rejects.toThrow('--value does not apply to a pay list')
  expect(await confirm('--amount', 'sum')).toEqual([EXIT.refused, expect.stringContaining('no column “sum”')])
  expect(await confirm('--write', '--currency', 'USD')).toEqual([EXIT.ok, expect.stringContaining('Item “inv-3”: It is in “¥”')])

  const written = readFileSync(file, 'utf8')
  expect(await confirmList(listGraph('json'), { currency: ['USD'] }, { replies })).toMatchObject({
    workflow: JSON.parse(written),
    payments: [{ amount: '20' }, { amount: '75' }, { written: '¥5000', refusal: expect.any(String) }],
  })
  expect(await paidBy(JSON.parse(written))).toEqual([20, 75])

  expect(await confirm('--json')).toEqual([EXIT.ok, expect.stringContaining('"confirmedList"')])
  writeFileSync(file, written.replace('"decimals": 6', '"decimals": 8'))
  expect(await confirm()).toEqual([EXIT.different, expect.stringContaining('the token’s decimals have changed')])
})

test('a sign reaches Safe calls through a filter on the amount, without a confirmation', async () => {
  const graph = graphOf(
    {
      start: ['manual@1'],
      fetch: ['http-fetch@6', { url: LIST_URL, expect: 'text' }],
      read: ['csv@5'],
      due: ['json-select@6', { path: '$[?(@.amount > 10)]', as: 'json', take: 'all' }],
      agree: ['identical@1'],
      pay: ['safe-calls@3', payListSettings()],
    },
    ['start.run > fetch.run', 'fetch.text > read.value', 'read.value > due.json', 'due.value > agree.value', 'agree.value > pay.items'],
  )
  expect(await paidBy(graph)).toEqual([20, 75])
})

test.each([
  [{ currency: ['USD', '$'] }, ['--currency', 'USD,$']],
  [{ currency: [] }, ['--no-currency']],
  [{ lineBreak: true }, ['--line-break']],
  [{ lineBreak: false }, ['--no-line-break']],
  [{ headerRow: 2, amount: '-net' }, ['--header-row', '2', '--amount=-net']],
])('the choices %j and the flags %j stand for each other', (choices, args) => {
  expect([listArgumentsOf(choices), readListChoices(readArguments(['pay.json', ...args]).sources[0].flags)]).toEqual([args, choices])
})
