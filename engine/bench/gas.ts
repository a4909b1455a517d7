import { measureAnswerGas } from '../contracts/answer-gas.fixture'
import { measureGroup, measureSecondGeneration, measureSettleGas } from '../contracts/gas.fixture'
import { print, whole } from './print'

function printTable(title: string, head: string[], rows: number[][]): void {
  console.log(`\n${title}`)
  for (const cells of [head, ...rows.map((row) => row.map(whole))])
    console.log(cells.map((cell, column) => cell.padStart(Math.max(head[column]?.length ?? 0, 7))).join('  '))
}

const { anchor, rows } = await measureSecondGeneration()
printTable(
  'Second generation: gas of the 18th update of a feed, and of the other transactions',
  ['members', 'signatures', '16 rounds', 'full history', 'first update', 'other call', 'open', 'handOver', 'new feed'],
  rows.map((row) => [row.n, row.k, row.update, row.keepsAllUpdate, row.firstUpdate, row.call, row.open, row.handOver, row.createFeed]),
)
print('gas to create the second anchor', whole(anchor), 'once per chain')

const groups = []
for (const feeds of [1, 2, 5, 20, 100]) groups.push({ feeds, last: await measureGroup(feeds, false), all: await measureGroup(feeds, true) })
printTable(
  'Feed group, with 3 of 4 signatures: gas of a whole transaction that updates every feed, per feed',
  ['feeds', '16 rounds', 'full history', 'first update'],
  groups.map(({ feeds, last, all }) => [feeds, last.update / feeds, all.update / feeds, last.firstUpdate / feeds]),
)
print('gas to create a feed group', whole(groups[0]?.last.create ?? 0), 'once per deployment and chain')

printTable(
  'First generation: gas of an update of a feed',
  ['members', 'signatures', 'update', 'first update'],
  (await measureSettleGas()).map(({ n, k, gas, firstGas }) => [n, k, Number(gas), Number(firstGas)]),
)

const answers = await measureAnswerGas()
console.log('\nAnswers to Chainlink’s example consumers, with 4 members: gas of the whole transaction')
for (const [name, { request, firstAnswer, answer }] of [
  ['Functions, 32 bytes', answers.functions],
  ['VRF, two words', answers.vrf],
] as const)
  print(name, whole(answer), `the deployment’s first answer ${whole(firstAnswer)}, the consumer’s request ${whole(request)}`)
print('gas to create a router', whole(answers.functions.create), 'once per deployment')
print('gas to create Randomness', whole(answers.vrf.create), 'once per chain')
