import { SheetSection } from '@/app/_ui/overlays/sheet'
import type { PolicyProps } from '../sections/policy-sections'
import { ConsumerFields } from './consumer-fields'
import { consumerTexts as texts } from './texts'

/** The deploy sheet’s question about the consumer. The quote checks the answer, so its findings are among the sheet’s warnings. */
export const ConsumerSection = ({ form, change }: Omit<PolicyProps, 'quote'>) => (
  <SheetSection title={texts.title}>
    <ConsumerFields draft={form.consumer} onChange={(consumer) => change({ consumer })} />
  </SheetSection>
)
