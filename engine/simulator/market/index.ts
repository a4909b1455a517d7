export * from '../../../bricks/kit/http/demo-host'
export * from './demo-http'
export * from './reply'
