import { bytesToHex } from '@noble/hashes/utils.js'
import { CID } from 'multiformats/cid'
import { sha256 } from 'multiformats/hashes/sha2'
import { describe, expect, it } from 'vitest'
import { isFileOf, treeBlock } from './unixfs'

const bytes = (text: string) => new TextEncoder().encode(text)

// As go-ipfs 0.4 and later print them for “ipfs add”.
it.each([
  ['hello world\n', 'QmT78zSuBmuS4z925WZfrqQ1qHaJ56DQaTfyMUF7F8ff5o'],
  ['', 'QmbFMke1KXqnYyBBWxB74N4c5SBnJMVAiMNRcGu6x1AwQH'],
])('knows the file “%s” of one block by its CID', (text, cid) => {
  const digest = bytesToHex(CID.parse(cid).multihash.digest)
  expect([text, `${text}x`].map((content) => isFileOf(bytes(content), digest, 0))).toEqual([true, false])
})

describe('a file in several blocks', () => {
  // As kubo 0.40.1 prints them for “ipfs add --only-hash --chunker=size-N”, without and with --cid-version=1.
  it.each([
    ['foobar\n', 2, 'QmRJHYTNvC3hmd9gJQARxLR1QMEincccBV53bBw524yyq6', 'file'],
    ['foobar\n', 2, 'bafybeiakabo5d5e25jzw2i32mymsnwyuoaqozkjfkqibnvodyxna6nuanm', 'raw'],
    ['\0'.repeat(1000), 7, 'QmNgDVWgrTpUEmxAeutigwykfU2bKjjEGFzvknzptoqAUN', 'file'],
    ['\0'.repeat(1000), 7, 'bafybeia3u4lcsbc6ijwivdukvlougvli4rm73r65chivjsl5l7vemqclhy', 'raw'],
  ] as const)('has the first block that kubo makes', async (text, size, cid, leaves) => {
    const cidVersion = cid.startsWith('Qm') ? 0 : 1
    const digest = await sha256.digest(treeBlock(bytes(text), { size, leaves, cidVersion }))
    expect((cidVersion === 0 ? CID.createV0(digest) : CID.createV1(0x70, digest)).toString()).toBe(cid)
  })
  it.each([
    [262_144, 'raw'],
    [262_144, 'file'],
    [1_048_576, 'raw'],
  ] as const)('is known by its CID when it is cut at %i, with %s leaves', async (size, leaves) => {
    const text = 'ü'.repeat(size / 2 + 1000)
    const digest = await sha256.digest(treeBlock(bytes(text), { size, leaves, cidVersion: 1 }))
    expect(isFileOf(bytes(text), bytesToHex(digest.digest), 1)).toBe(true)
  })
  it('is not recognized if it was cut in another way', async () => {
    const odd = CID.createV1(
      0x70,
      await sha256.digest(treeBlock(bytes('x'.repeat(300_000)), { size: 99_999, leaves: 'raw', cidVersion: 1 })),
    )
    expect(isFileOf(bytes('x'.repeat(300_000)), bytesToHex(odd.multihash.digest), 1)).toBe(false)
    expect(isFileOf(bytes('<html>'), 'ff', 0)).toBe(false)
  })
})
