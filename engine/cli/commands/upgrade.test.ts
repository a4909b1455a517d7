import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { bricks, workflow } from '../../sdk'
import { command } from './upgrade'

const folder = mkdtempSync(path.join(tmpdir(), 'phat-upgrade-'))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => vi.restoreAllMocks())

const flow = workflow('Rounded')
flow.add('round', bricks.round.v1({}, { run: flow.add('start', bricks.manual.v1()).run, value: '1.234' }))
const text = JSON.stringify(flow)

async function upgrade(name: string, content: string | undefined, ...flags: string[]) {
  const file = path.join(folder, name)
  if (content) writeFileSync(file, content)
  const log = vi.spyOn(console, 'log').mockReturnValue().mockClear()
  const code = await command.run([file, ...flags])
  return { code, out: log.mock.calls.join('\n'), content: readFileSync(file, 'utf8') }
}

test('a workflow file is rewritten once, with its former defaults', async () => {
  expect(await upgrade('flow.json', text, '--dry-run')).toMatchObject({ code: 1, content: text })
  const { code, out, content } = await upgrade('flow.json', undefined)
  expect([code, out]).toEqual([0, expect.stringContaining('Round (round), version 1 to 2:')])
  expect(JSON.parse(content).nodes[1]).toMatchObject({ version: 2, config: { digits: 2, $inputs: { value: '1.234' } } })
  expect(await upgrade('flow.json', undefined)).toEqual({ code: 0, out: 'Every brick has today’s version.', content })
})

test('a module is left as it is, and its edits are printed', async () => {
  const source = `export default ${text}`
  const { code, out, content } = await upgrade('flow.mjs', source)
  expect([code, content]).toEqual([1, source])
  expect(out).toContain('  Replace bricks.round.v1 with bricks.round.v2.\n  set digits: 2')
})
