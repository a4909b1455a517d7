import { Fault } from '../../bricks/kit'
import { BUNDLE_FORMAT, type Bundle } from '../workflow/bundle/bundle'
import { readBundle } from '../workflow/bundle/make-bundle'
import { UnknownPart } from '../workflow/bundle/unknown-parts'

/** What a bundle does and may reach. */
export interface BundleSummary extends Pick<Bundle['content'], 'permissions' | 'limits'> {
  id: string
  steps: { id: string; brick: string; version: number }[]
}

interface BundleVerdict {
  ok: boolean
  checks: { id: string; title: string; ok: boolean; detail: string }[]
  bundle?: BundleSummary
  needsUpgrade?: true
}

/** Whether parsed JSON declares itself a bundle. */
export const isBundle = (json: unknown): boolean =>
  typeof json === 'object' && json !== null && 'format' in json && json.format === BUNDLE_FORMAT

/** Checks that the bytes are a bundle in canonical form, and computes its id. */
export function verifyBundle(bytes: Uint8Array): BundleVerdict {
  const check = { id: 'bundle', title: 'The file is a bundle in canonical form' }
  try {
    // The id is the hash of the bytes, so a byte-order mark must not be dropped.
    const { id, content } = readBundle(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes))
    const steps = content.plan.steps.map((step) => ({ id: step.id, brick: step.brick, version: step.version }))
    return {
      ok: true,
      checks: [{ ...check, ok: true, detail: id }],
      bundle: { id, steps, permissions: content.permissions, limits: content.limits },
    }
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    return {
      ok: false,
      checks: [{ ...check, ok: false, detail: `${message} ${remedy}` }],
      ...(error instanceof UnknownPart && { needsUpgrade: true }),
    }
  }
}

/** Describes a bundle below its check. */
export function bundleLines({ steps, permissions: { hosts, chainsRead, secrets = [], calls = [] } }: BundleSummary): string[] {
  const lists = {
    Bricks: steps.map(({ brick, version }) => `${brick}@${version}`),
    Hosts: hosts,
    'Chains read': chainsRead,
    Secrets: secrets,
    Calls: calls,
  }
  return [
    ...Object.entries(lists).flatMap(([title, items]) => (items.length > 0 ? [`      ${title}: ${items.join(', ')}`] : [])),
    'note  A bundle is a compiled workflow, and has no signature. Compare its id with that of a deployment or a run.',
  ]
}
