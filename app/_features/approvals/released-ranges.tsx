import type { ReleaseAct } from '@/engine/core'

/** The ranges of a release, exactly as they are signed. */
export function ReleasedRanges({ ranges }: Pick<ReleaseAct, 'ranges'>) {
  return (
    <dl className="mb-3 flex flex-col gap-1 rounded-3 bg-hover px-4 py-3 text-sm">
      {ranges.map(({ node, name, min, max }) => (
        <div key={node} className="wrap-anywhere flex justify-between gap-4">
          <dt>
            <bdi>{name}</bdi>
          </dt>
          <dd className="figures text-right font-strong">
            {min} to {max}
          </dd>
        </div>
      ))}
    </dl>
  )
}
