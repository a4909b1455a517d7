export { createSubstrateChain } from './client'
export { toHttpUrl } from './http-url'
export { type SubstrateSurvey, surveySubstrate } from './survey'
