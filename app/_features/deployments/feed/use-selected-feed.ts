'use client'
import { useSearchParams } from 'next/navigation'
import type { Deployment, DeploymentTarget, SubstrateTarget } from '@/app/_schemas'

type Target = DeploymentTarget | SubstrateTarget

/** Identifies a feed within its deployment. One brick can write several feeds, also on the same chain. */
export const feedKeyOf = (target: Target): string => `${target.chain}/${'address' in target ? target.address : target.feed?.key}`

/** Puts a feed into the URL, from which the page reads it. */
export function selectFeed(key: string): void {
  const url = new URL(window.location.href)
  url.searchParams.set('feed', key)
  window.history.replaceState(null, '', url)
}

/** Returns a deployment’s feeds, and the one whose details are shown. `?feed=` selects it; the default is the first. */
export function useSelectedFeed({ targets, substrateTargets }: Pick<Deployment, 'targets' | 'substrateTargets'>) {
  const requested = useSearchParams().get('feed')
  const feeds: Target[] = [...targets, ...substrateTargets].filter(({ feed }) => feed)
  return { feeds, selected: feeds.find((target) => feedKeyOf(target) === requested) ?? feeds[0] }
}
