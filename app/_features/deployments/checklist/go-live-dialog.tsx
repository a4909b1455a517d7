'use client'
import { RequireRole } from '@/app/_client/require-role'
import { isTrialChain } from '@/app/_format/chain-names'
import { ButtonLink } from '@/app/_ui/controls/button-link'
import { Window } from '@/app/_ui/overlays/window'
import { newDeploymentHrefOf } from '../editor-href'
import type { FixProps } from './item-fix'
import { checklistTexts } from './texts'

const texts = checklistTexts.goLive

/** Offers the chains on which a local deployment’s workflow can be deployed, or to add the first. */
export function GoLiveDialog({ deployment, chains, onClose }: Pick<FixProps, 'deployment' | 'chains'> & { onClose: () => void }) {
  const offered = chains.filter((chain) => !isTrialChain(chain) && (!('isWritable' in chain) || chain.isWritable))
  return (
    <Window title={texts.title} text={texts.text} onClose={onClose}>
      {offered.length === 0 && <p className="text-sm">{texts.noChain}</p>}
      <div className="flex flex-wrap gap-2">
        {offered.map(({ id, name }) => {
          const href = newDeploymentHrefOf(deployment, [id])
          return (
            href && (
              <ButtonLink key={id} variant="primary" href={href}>
                {texts.deployOn(name)}
              </ButtonLink>
            )
          )
        })}
        <RequireRole least="admin">
          <ButtonLink href="/chain?add=1">{texts.addChain}</ButtonLink>
        </RequireRole>
      </div>
    </Window>
  )
}
