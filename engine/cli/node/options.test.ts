import { writeFileSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import { expect, test, vi } from 'vitest'
import { scratchDir } from '../../host/node/folder.fixture'
import { withFlags } from '../../host/node/settings'
import { readConnection, readSecretInput } from './options'

function paste(text: string): Promise<string> {
  const terminal = Object.assign(new PassThrough(), { isTTY: true })
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(terminal)
  vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  terminal.write(text)
  return readSecretInput('Value: ')
}

test('the prompt takes one line, and refuses several instead of keeping the first', async () => {
  expect(await paste('hunter2222\r\n')).toBe('hunter2222')
  for (const text of ['first\rsecond\r', 'first\rsecond']) await expect(paste(text)).rejects.toThrow('Several lines')
})

test('--rpc-file has one URL on each line, and a mistake names its line but not the URL', () => {
  const file = scratchDir()
  function read(text: string) {
    writeFileSync(file, text, { mode: 0o600 })
    return withFlags({ rpc: {} }, readConnection({ rpc: ['1=https://a.example.com'], 'rpc-file': file })).rpc
  }
  expect(read('# Ethereum\r\neip155:1=https://b.example.com/k3y\r\n\r\n10=https://c.example.com\r\n')).toEqual({
    'eip155:1': ['https://a.example.com', 'https://b.example.com/k3y'],
    'eip155:10': ['https://c.example.com'],
  })
  expect(() => read('\nhttps://b.example.com/k3y')).toThrow(/^Line 2 of --rpc-file is not a chain id with an HTTP URL\.$/)
})
