import { randomBytes } from 'node:crypto'

/** Sixteen letters and digits that nothing else has. */
export const newId = (): string =>
  BigInt(`0x${randomBytes(10).toString('hex')}`)
    .toString(36)
    .padStart(16, '0')
