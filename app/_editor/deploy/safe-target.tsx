import { Mono } from '@/app/_ui/display/mono'
import { deployTexts } from './texts'

/** The only target of a brick that makes calls from a Safe. It shows the Safe, because the module’s address follows from the chain. */
export function SafeTarget({ safe, chainName }: { safe: string; chainName: string }) {
  return (
    <>
      <span className="min-w-24 font-medium">{chainName}</span>
      <span className="flex-1">{deployTexts.safe}</span>
      <Mono className="basis-full break-all">{safe}</Mono>
    </>
  )
}
