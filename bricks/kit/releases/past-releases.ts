/** The releases that gave some brick versions other results than today, newest first. They share version numbers, so commits name them. */
export const PAST_RELEASES = ['50df2656', '48f47810', 'ea396256', 'bcccaf7'] as const

/** One of {@link PAST_RELEASES}. */
export type PastRelease = (typeof PAST_RELEASES)[number]

const VERSIONS: Readonly<Record<PastRelease, string>> = { '50df2656': '0.2.0', '48f47810': '0.2.0', ea396256: '0.1.0', bcccaf7: '0.1.0' }

/** Names a release in messages, such as `0.2.0 (48f47810)`. */
export const describeRelease = (release: PastRelease): string => `${VERSIONS[release]} (${release})`
