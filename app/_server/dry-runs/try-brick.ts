import type { Brick } from '@/bricks/kit'
import { findBrickByRef, migrateTry } from '@/engine/core'
import { findSignedInOwner } from '../access/owner-session'
import { catalogue } from '../catalogue'
import type { Call } from '../http/use-case'
import { installation } from '../installation'
import { runDryRunJob } from './limits'

/** Runs one brick by itself, with real requests. @throws {Fault} `brick_unknown`, `brick_changed`, and those of {@link runDryRunJob}. */
export async function tryBrick({ params: { id }, body }: Call<'tryBrick'>, request: Request): Promise<Response> {
  const named = findBrickByRef(catalogue, id, 'brick_unknown')
  const secrets = await secretsFor(named.brick, migrateTry(named, body.config).config, request)
  return runDryRunJob({ name: 'tryBrick', brick: id, body, secrets }, request.signal)
}

/** Returns the signed-in owner’s secrets that the brick’s settings name. */
async function secretsFor(brick: Brick, config: unknown, request: Request) {
  const { data } = brick.config.safeParse(config)
  const names = data === undefined ? [] : (brick.permissions?.(data).secrets ?? [])
  const owner = names.length > 0 && (await findSignedInOwner(request))
  return owner ? installation().openSecrets(owner, [...names]) : []
}
