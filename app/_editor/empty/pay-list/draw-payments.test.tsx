import { readFileSync } from 'node:fs'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { catalogue } from '@/engine/analysis/consequences/version'
import { compile, graphSchema, newestBrick } from '@/engine/core'
import { confirmList, findLists, type ListChoices, proposeList } from '@/engine/workflow/source'
import { csvOf, LIST_URL, PAYEE } from '@/engine/workflow/source/pay-list/pay-list.fixture'
import { ListStep } from '../../source/pay-list/list-step'
import { checkAnswers, drawPayments, finishPayments, type PaidAsset, proposeAllowance } from './draw-payments'

const template = graphSchema.parse(JSON.parse(readFileSync('public/templates/pay-list.json', 'utf8')))
const JSON_LIST = JSON.stringify({ due: ['120', '315.5'].map((amount, at) => ({ id: `inv-${at}`, to: PAYEE, amount })) })
const COLUMNS = { id: 'id', recipient: 'to', amount: 'amount' }

function open(text: string, asset: PaidAsset, choices: ListChoices = {}) {
  const graph = drawPayments(template, asset, 7)
  const [found] = findLists(graph, catalogue)
  if (!found) throw new Error('The template pays no list.')
  return { graph, found, ...proposeList(text, found, catalogue, choices) }
}

it('shows the list as a table, and asks for every column whatever its name', () => {
  const { found, questions } = open(JSON_LIST, 'token')
  expect(questions.map(({ choice }) => choice)).toEqual(['id', 'recipient', 'amount'])
  const html = renderToStaticMarkup(
    <TooltipProvider>
      <ListStep text={JSON_LIST} found={found} catalogue={catalogue} blockedReason={undefined} onConfirm={() => {}} onClose={() => {}} />
    </TooltipProvider>,
  )
  expect(html).toMatch(/aria-label="Use as id: id".*<td>inv-1<\/td>.*<td>315.5<\/td>/)
})

it('says which kind of column a list lacks', () => {
  expect(open('[{"id":"a","amount":"1"}]', 'token').fault?.message).toMatch(/^No column of the list can be the recipient\./)
})

it.each([
  ['token', JSON_LIST, 'https://hooks.example.org/paid'],
  ['coins', csvOf(['120', '315.5']), ''],
] as const)('makes a confirmed workflow without warnings that pays %s', (asset, text, tellUrl) => {
  const { graph, found, result, rows, doubts } = open(text, asset, COLUMNS)
  if (!result) throw new Error('The list is not confirmed.')
  const { allowance, total } = proposeAllowance(rows, asset)
  expect([total, allowance, doubts]).toEqual(['435.5', '900', []])
  const done = finishPayments(confirmList(graph, found, catalogue, result, { url: LIST_URL }).graph, { allowance, tellUrl })
  expect(compile(done, catalogue, { deploying: true }).diagnostics.filter(({ severity }) => severity !== 'info')).toEqual([])
  expect(done.nodes.some(({ brick }) => brick === 'notify')).toBe(tellUrl !== '')
  expect(done.nodes.find(({ id }) => id === 'pay')?.config).toMatchObject({
    safe: '0x0000000000000000000000000000000000075afe',
    idField: 'id',
    confirmedList: { id: 'id' },
    calls: [{ to: '{{item.to}}', amount: '{{item.amount}}', allowance: '900' }],
  })
})

it('refuses an allowance that is no amount or would never pay a row, and a destination that is no URL', () => {
  const { rows } = open(JSON_LIST, 'token', COLUMNS)
  const check = (allowance: string, tellUrl = '') => checkAnswers({ allowance, tellUrl }, rows, 'token')
  for (const typed of ['', '0', '1,000', '-5', '400.1234567']) expect(check(typed).allowance).toMatch(/^Enter an amount above 0/)
  expect(check('300').allowance).toMatch(/^The largest row is 315.5/)
  expect(check(' 315.5 ')).toEqual({})
  expect(check('900', 'me@example.org').tellUrl).toMatch(/^Enter a full URL/)
})

it.each(['discord.com', 'canary.discord.com'])('tells %s with the newest Notify, which waits until the message is stored', (host) => {
  const tellUrl = `https://${host}/api/webhooks/{secret:HOOK}`
  const { nodes } = finishPayments(drawPayments(template, 'token', 7), { allowance: '1', tellUrl })
  const { version } = newestBrick(catalogue, 'notify') ?? {}
  expect(nodes.find(({ brick }) => brick === 'notify')).toMatchObject({ version, config: { channel: 'discord', url: tellUrl } })
})
