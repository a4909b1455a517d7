import { tokenUrlsOf } from '../../../bricks/kit/definition/permissions'
import type { WorkerFailure } from '../../protocol/agree/common-cause'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** What a refused run says if its nodes seem to revoke each other’s access tokens. */
export const REVOKED_TOKENS = {
  reason: 'The source refused some nodes’ access tokens and accepted another’s, so the nodes probably revoke each other’s tokens.',
  remedy:
    'Let the provider keep several tokens of a client valid, or give each operator a client: set “Client ID” to {secret:CLIENT_ID}. If they have their own clients already, check the permissions of those that were refused.',
}

/**
 * Whether a step with OAuth2 was refused for more than `f` members, although it worked for another. A provider that keeps only a client’s
 * newest token valid causes that, whereas a wrong scope or audience fails every member. `failures` has one list for each member that observed.
 */
export function seemsToRevokeTokens(
  steps: readonly BundleStep[],
  catalogue: Catalogue,
  failures: readonly (readonly WorkerFailure[])[],
  f: number,
): boolean {
  if (failures.every((own) => own.length > 0)) return false
  return steps.some(({ id, brick, version, config }) => {
    // This parses the messages that nodes have sent, because a brick with several sources quotes their errors under a code of its own.
    const refused = failures.filter((own) => own.some(({ node, fault }) => node === id && /answered 40[13]\b/.test(fault.message)))
    return refused.length > f && tokenUrlsOf(findBrick(catalogue, brick, version)?.permissions?.(config)).length > 0
  })
}
