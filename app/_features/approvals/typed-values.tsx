import { type TypedValue, unitOfField } from '@/bricks/kit/types/form-field'
import { type CurrentValues, describeChange } from '@/bricks/kit/types/value-change'

/** The values of a manual run, exactly as they were typed, and how they differ from the current ones. */
export function TypedValues({ values, current }: { values: readonly TypedValue[]; current?: CurrentValues | undefined }) {
  return (
    <dl className="mb-3 flex flex-wrap gap-x-8 gap-y-3 rounded-3 bg-hover px-4 py-3">
      {values.map((typed) => {
        const change = describeChange(typed, current)
        return (
          <div key={typed.name} className="wrap-anywhere">
            <dt className="text-ink-2 text-xs">{typed.name}</dt>
            <dd className="figures font-strong text-lg">
              <bdi>{typed.value}</bdi> <span className="font-normal text-ink-2 text-sm">{unitOfField(typed)}</span>
            </dd>
            {change && <dd className={change.isLarge ? 'font-strong text-warn text-xs' : 'text-ink-2 text-xs'}>{change.text}</dd>}
          </div>
        )
      })}
    </dl>
  )
}
