import * as allow from '../access'
import * as notices from '../notices'
import { defineRoute } from '../route'

/** An owner’s alert channels. */
export const noticeRoutes = {
  listNoticePlaces: defineRoute('GET', 'notices', {
    tag: 'Notices',
    summary: 'Lists the signed-in owner’s alert channels, and whether their test messages were delivered.',
    reply: notices.noticePlaceListSchema,
    problems: ['owner_session_missing'],
    access: allow.viewers,
  }),
  putNoticePlace: defineRoute('PUT', 'notices/{of}', {
    tag: 'Notices',
    summary: 'Sets the alert channel of one deployment, or of `all` others. The engine sends a test message.',
    description: 'It takes the settings of the Notify brick.',
    params: notices.noticePlaceParams,
    body: notices.putNoticePlaceSchema,
    reply: notices.noticePlaceSchema,
    problems: ['owner_session_missing', 'notify_incomplete', 'deployment_unknown', 'act_foreign'],
    access: allow.builders,
    audit: { title: 'Set an alert channel', describe: ({ params }) => ({ detail: `for ${params.of}` }) },
  }),
  putAlertThreshold: defineRoute('PUT', 'notices/{of}/threshold', {
    tag: 'Notices',
    summary: 'Sets how many consecutive failed runs raise an alert on a channel.',
    params: notices.noticePlaceParams,
    body: notices.alertThresholdSchema,
    reply: notices.noticePlaceSchema,
    problems: ['owner_session_missing', 'alert_channel_missing'],
    access: allow.builders,
    audit: { title: 'Set an alert threshold', describe: ({ params, body }) => ({ detail: `${body.failures} for ${params.of}` }) },
  }),
  deleteNoticePlace: defineRoute('DELETE', 'notices/{of}', {
    tag: 'Notices',
    summary: 'Removes an alert channel.',
    params: notices.noticePlaceParams,
    reply: notices.deletedNoticePlaceSchema,
    problems: ['owner_session_missing'],
    access: allow.viewers,
    audit: { title: 'Remove an alert channel', describe: ({ params }) => ({ detail: `for ${params.of}` }) },
  }),
} as const
