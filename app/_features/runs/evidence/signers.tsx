import type { SignerSummary } from '@/engine/core'
import { MemberName } from '../member-name'
import { operatorTexts } from '../operator-texts'
import { runTexts } from '../texts'

const texts = runTexts.verified
const STATES = ['signed', 'observed', 'missing'] as const

/** Says which operators signed a verified run, which did not, and what its evidence does not prove. */
export function Signers({ signers: { operators, limits } }: { signers: SignerSummary }) {
  return (
    <dl className="my-2 grid gap-x-8 gap-y-2 border-line border-t pt-2 text-xs sm:grid-cols-2 xl:grid-cols-4">
      {STATES.map((state) => {
        const group = operators.filter((operator) => operator.state === state)
        if (group.length === 0) return null
        return (
          <div key={state}>
            <dt className="mt-1 font-medium">{operatorTexts.states[state]}</dt>
            <dd className="flex flex-wrap gap-x-3 text-ink-2">
              {group.map(({ name, address }) => (
                <MemberName key={address} member={{ address, operator: name }} />
              ))}
            </dd>
            {state === 'observed' && <dd className="text-2xs text-ink-3">{operatorTexts.onlyQuorum}</dd>}
          </div>
        )
      })}
      <div className="only:col-span-full sm:col-span-2">
        <dt className="mt-1 font-medium">{texts.limits}</dt>
        {limits.map((limit) => (
          <dd key={limit} className="mb-1 text-2xs text-ink-3">
            {limit}
          </dd>
        ))}
      </div>
    </dl>
  )
}
