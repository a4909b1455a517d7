import { expect, test, vi } from 'vitest'
import { describeFindings, MAX_LISTED_WITH_CARDS, printFindings } from './print-findings'
import { printOutdated } from './print-outdated'

const problem = { cause: 'write_overdue', message: 'The next write\nis overdue.' }
const line = '“Feed”: The next write is overdue. (write_overdue)'

test('a long list asks for few cards, and names every problem even if they cannot be loaded', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const client = { getDeployment: vi.fn().mockRejectedValue(new Error('Timeout')) }
  await printFindings({ client, url: '' }, Array(30).fill({ id: '0x01', name: 'Feed', health: { problem, findings: [problem] } }))
  expect(client.getDeployment).toHaveBeenCalledTimes(MAX_LISTED_WITH_CARDS)
  expect(log.mock.calls.flat()).toEqual([...Array(30).fill(line), expect.stringContaining('phat deployments show')])
})

test('a symptom is printed only under its own cause', () => {
  const finding = (headline: string, card: string, isSymptom = false) => ({ headline, card, isSymptom, level: 'failing', cause: card })
  const findings = [finding('No gas', 'funds'), finding('Late', 'funds', true), finding('Lost', 'source')]
  expect(describeFindings({ id: '0x01', name: 'Feed', findings }, '').filter(Boolean)).toEqual([
    ...['“Feed”: No gas (failing, funds)', '  Symptom: Late', '  /deployments/0x01#funds'],
    ...['“Feed”: Lost (failing, source)', '  /deployments/0x01#source'],
  ])
})

test('a list prints failing deployments first, and nothing about healthy ones', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const healths = [{}, { findings: [{ cause: 'sources_apart', message: 'The sources are far apart.' }] }, { problem, findings: [problem] }]
  await printFindings(
    { client: { getDeployment: () => Promise.reject(new Error('Timeout')) }, url: '' },
    healths.map((health) => ({ name: 'Feed', health })),
  )
  expect(log.mock.calls.flat()).toEqual([
    line,
    '“Feed”: The sources are far apart. (sources_apart)',
    expect.stringContaining('phat deployments show'),
  ])
})

test('an upgrade is advised only for old bricks and ranges, each of which is named once', () => {
  const error = vi.spyOn(console, 'error').mockImplementation(() => {})
  printOutdated([{ name: 'Feed' }])
  expect(error).not.toHaveBeenCalled()
  printOutdated([{ name: 'Feed', outdatedBricks: Array(2).fill({ title: 'CSV', version: 1, newestVersion: 5, message: '' }) }])
  expect(error.mock.calls.flat()).toEqual([
    expect.stringContaining('version 1 of CSV, which is now version 5'),
    expect.stringMatching(/phat deployments upgrade-bricks/),
  ])
})
