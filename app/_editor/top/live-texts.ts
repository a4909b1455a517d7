/** Texts of the bar that shows a workflow’s deployments. They load with that bar. */
export const liveTexts = {
  label: 'Deployment status',
  live: (version: number) => `Running, version ${version}`,
  version: (version: number) => `Version ${version}`,
  runs: 'View runs',
  undeployed: 'Undeployed changes',
  review: 'Review and deploy these changes',
  more: (count: number) => `${count} more`,
} as const
