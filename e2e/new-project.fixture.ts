import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'
import solc from 'solc'

/** In a folder that has only the two packages, runs `phat init` and what it prints. The installation at `url` stands for `phat start`. */
export async function expectNewProjectToWork(folder: string, url: string): Promise<void> {
  const read = (name: string) => readFileSync(path.join(folder, name), 'utf8')
  async function shell(line: string, variables: Record<string, string> = {}): Promise<string> {
    const env = { PATH: process.env.PATH, NODE_ENV: 'test' as const, npm_config_offline: 'true', ...variables }
    const script = line.replaceAll('http://127.0.0.1:3000', url)
    const { stdout, stderr } = await promisify(execFile)('bash', ['-ec', script], { cwd: folder, env })
    expect(stderr, line).not.toMatch(/^warning/im)
    return stdout
  }

  const printed = await shell('npx --no-install phat init')
  const commands = printed
    .split('\n')
    .slice(1)
    .filter((line) => /^[^#]/.test(line))
  // With the installation of the tarballs and `phat init`, these make ten commands.
  expect(commands).toHaveLength(8)
  const [test = '', start, createKey = '', setSecret = '', deploy = '', run = '', upgrade = '', close = ''] = commands
  expect(await shell(test)).toMatch(/pass 2$/m)
  expect(start).toBe('npx --no-install phat start')
  await shell(createKey)
  await shell(setSecret)
  const [feed = 'no feed'] = /^feed: .* at 0x\w{40}$/m.exec(await shell(deploy)) ?? []
  expect(await shell(run)).toContain('version 1: settled')
  writeFileSync(path.join(folder, 'feed.ts'), read('feed.ts').replace('600_000', '300_000'))
  expect(await shell(upgrade)).toMatch(new RegExp(`to version 2\\.\n.*\n${feed}`))

  const [, ciScript = ''] = /run: \|\n(.*?)^ {8}env:/ms.exec(read('.github/workflows/feed.yml')) ?? []
  expect(await shell(ciScript, { PHAT_URL: url, OWNER_KEY: read('owner.key'), PRICE_API_KEY: 'demo-api-key' })).toContain('No changes')
  expect(await shell(close)).toContain('is now closed')

  const input = { language: 'Solidity', sources: { consumer: { content: read('contracts/PriceConsumer.sol') } } }
  const output = solc.compile(JSON.stringify(input), { import: (name: string) => ({ contents: read(`node_modules/${name}`) }) })
  expect(JSON.parse(output).errors).toBeUndefined()
}
