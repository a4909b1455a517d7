import { type TypedValue, unitOfField } from '@/bricks/kit/types/form-field'

/** The values of a manual run, exactly as they were typed. */
export function TypedValues({ values }: { values: readonly TypedValue[] }) {
  return (
    <dl className="mb-3 flex flex-wrap gap-x-8 gap-y-3 rounded-3 bg-hover px-4 py-3">
      {values.map((typed) => (
        <div key={typed.name} className="wrap-anywhere">
          <dt className="text-ink-2 text-xs">{typed.name}</dt>
          <dd className="figures font-strong text-lg">
            <bdi>{typed.value}</bdi> <span className="font-normal text-ink-2 text-sm">{unitOfField(typed)}</span>
          </dd>
        </div>
      ))}
    </dl>
  )
}
