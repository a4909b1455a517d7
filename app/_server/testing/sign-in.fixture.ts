import { expect } from 'vitest'
import { handlers } from '@/app/_server/api/handlers'
import { type SignIn, signInMessage } from '@/engine/core'
import type { Installation } from '@/engine/runtime/testing/installation.fixture'

const { openOwnerSession: openSession } = handlers

interface Signer {
  key: `0x${string}`
  address?: string
  signText(text: string): string
}

/** The cookie of an owner who signed the text of a version. */
export async function signInAs(
  { engine }: Pick<Installation, 'engine'>,
  { key: owner, address = owner, signText }: Signer,
  version: 2 | 3 = 3,
): Promise<string> {
  const { id: instance } = await engine.instance()
  const wanted: SignIn = { instance, owner, expiryMs: Date.now() + 3_600_000, text: { version, address } }
  const response = await openSession(
    new Request('http://127.0.0.1:3000/api/v1/owner-session', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ signIn: wanted, signature: signText(signInMessage(wanted)) }),
    }),
  )
  expect(response.status).toBe(200)
  return response.headers.get('set-cookie')?.split(';')[0] ?? ''
}
