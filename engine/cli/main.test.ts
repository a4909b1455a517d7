import { expect, test, vi } from 'vitest'
import packageJson from '../../package.json'
import { EXIT } from './command'
import { main } from './main'

test('phat --version prints the version of the package and nothing else', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  expect(await main(['--version'])).toBe(EXIT.ok)
  expect(log.mock.calls).toEqual([[packageJson.version]])
})
