import { readdirSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import packageJson from '../../package.json'
import { EXIT } from './command'
import { main } from './main'

test('phat --version prints the version of the package and nothing else', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  expect(await main(['--version'])).toBe(EXIT.ok)
  expect(log.mock.calls).toEqual([[packageJson.version]])
})

test('phat --help lists every command in exactly one group', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  await main(['--help'])
  const listed = String(log.mock.lastCall).match(/(?<=^ {2})[a-z-]+(?= +[A-Z])/gm)
  const commands = readdirSync(path.join(import.meta.dirname, 'commands')).flatMap((file) => /^[a-z-]+(?=\.ts$|$)/.exec(file) ?? [])
  expect(listed?.sort()).toEqual(commands.sort())
})
