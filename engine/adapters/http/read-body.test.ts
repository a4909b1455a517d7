import { expect, it } from 'vitest'
import { readBody } from './read-body'

it.each([
  '<meta charset=latin1>',
  '<!-- <meta charset=koi8-r> --><META http-equiv="Content-Type" content="text/html; charset=windows-1252">',
])('follows %s if the request asks for it, unless the page is UTF-8', async (head) => {
  const read = (encoding: BufferEncoding, readMetaCharset: boolean) =>
    readBody(async () => Buffer.from(`${head}Währung`, encoding), {}, { maxBytes: 1000, readMetaCharset })
  for (const encoding of ['latin1', 'utf8'] as const) expect((await read(encoding, true)).text).toBe(`${head}Währung`)
  await expect(read('latin1', false)).rejects.toMatchObject({ code: 'http_encoding' })
})
