import { PassThrough } from 'node:stream'
import { expect, test, vi } from 'vitest'
import { readSecretInput } from './options'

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
