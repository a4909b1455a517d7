import { SimulatedBadge } from '@/app/_ui/display/badge'

const texts = {
  label: 'Demo data',
  title: 'This installation generates the data of demo sources. No real exchange, API or beacon is contacted for them.',
}

/** Marks a workflow, deployment, run or source whose data is generated, wholly or in part. */
export const DemoDataBadge = () => <SimulatedBadge title={texts.title}>{texts.label}</SimulatedBadge>
