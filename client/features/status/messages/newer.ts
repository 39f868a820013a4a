import { messages } from '../../../i18n/messages.ts'

type Tally = { date: string; present: number; yes: number; no: number; abstain: number }

export const newerWords = messages({
  'zh-Hans': {
    missing: (title: string) => `服务器恢复数据后没有《${title}》。它还在这台设备上。`,
    hidden: (title: string) => `服务器恢复数据后，您打不开《${title}》了，请联系主席。它还在这台设备上。`,
    askWriter: '请主席或委员从他们的设备重新上传。',
    upload: '重新上传',
    uploadTitle: '重新上传这份计划？',
    uploadBody:
      '它会成为一份草案，正文记在您的名下。各人的意见会从各自的设备重新发送；表决和通过要重新办理。',
    edits: (title: string, count: number) =>
      `服务器恢复数据后，《${title}》的正文有 ${count} 处与这台设备上的不同，都已保留。`,
    editsUncounted: (title: string) =>
      `服务器恢复数据后，《${title}》的正文还没有与这台设备上的对照，原来的都已保留。`,
    open: '打开对照',
    events: (title: string, count: number) =>
      `服务器恢复数据后，《${title}》有 ${count} 条记录只在这台设备上。`,
    view: '查看',
    keptTitle: '只在这台设备上的记录',
    keptLead:
      '意见和填报由本人的设备重新发送，执行清单的修改由委员的设备发送，服务器暂不接受的以后会再试。其余的不会自动恢复，主席会看到清单。',
    discard: '不再保留',
    discardTitle: '不再保留？',
    discardBody: '这台设备将不再列出这些内容，也不再把它们交给服务器。别的设备上也没有的话，就找不回来了。',
    forChair: (title: string, count: number) => `恢复数据后，《${title}》少了 ${count} 条记录，请主席核对。`,
    chairTitle: '恢复数据后少了的记录',
    chairLead:
      '这份清单来自成员的设备，服务器无法核实。表决、通过等不会自动恢复，需要的请重新办理。意见和填报在本人联网后会回来。',
    heldBy: (name: string) => `来自${name}的设备`,
    unknown: '姓名不详的成员',
    eraseAgain: '再次清除',
    eraseBody: '清除后不能恢复。',
    reviewed: '已核对，不再提示',
    kinds: {
      comment: '意见',
      report: '填报',
      erasure: '清除过的内容又出现了',
      vote: '投票',
      round: '发起或撤回表决',
      result: '表决结果',
      meeting: '会议安排',
      stage: '阶段变更',
      consultation: '征求意见',
      decision: '处理意见或修改',
      publicity: '公示',
      score: '考核',
      tracking: '执行清单',
      year: '结束或重开年度',
      other: '其他记录',
    },
    choice: { yes: '赞成', no: '反对', abstain: '弃权' },
    outcome: { adopted: '通过', rejected: '未通过', 'no-quorum': '人数不足' },
    tally: ({ date, present, yes, no, abstain }: Tally) =>
      `${date}，实到 ${present}，赞成 ${yes}，反对 ${no}，弃权 ${abstain}`,
  },
  'zh-Hant': {
    hidden: (title) => `伺服器還原資料後，您無法開啟《${title}》了，請聯絡主席。它還在這台裝置上。`,
    uploadBody:
      '它會成為一份草案，正文記在您的名下。各人的意見會從各自的裝置重新傳送；表決和通過要重新辦理。',
    edits: (title, count) =>
      `伺服器還原資料後，《${title}》的正文有 ${count} 處與這台裝置上的不同，都已保留。`,
    events: (title, count) => `伺服器還原資料後，《${title}》有 ${count} 筆紀錄只在這台裝置上。`,
    view: '檢視',
    keptLead:
      '意見和填報由本人的裝置重新傳送，執行清單的修改由委員的裝置傳送，伺服器暫不接受的之後會再試。其餘的不會自動還原，主席會看到清單。',
    forChair: (title, count) => `還原資料後，《${title}》少了 ${count} 筆紀錄，請主席核對。`,
    eraseBody: '清除後無法復原。',
  },
  en: {
    missing: (title) => `The restored server does not have “${title}”. It is still on this device.`,
    hidden: (title) =>
      `The restored server does not show you “${title}”: ask the chair. It is still on this device.`,
    askWriter: ' The chair or a member can upload it from their device.',
    upload: 'Upload again',
    uploadTitle: 'Upload this plan again?',
    uploadBody:
      'It becomes a draft, with you as the author of its text. Each person’s device sends their comments again. Votes and the adoption must be repeated.',
    edits: (title, count) =>
      `The restored text of “${title}” differs from this device’s. Changes kept: ${count}.`,
    editsUncounted: (title) =>
      `The restored text of “${title}” has not been compared with this device’s, which is kept.`,
    open: 'Open and compare',
    events: (title, count) =>
      `The restored server lacks part of the record of “${title}”. Entries kept on this device: ${count}.`,
    view: 'View',
    keptTitle: 'Entries kept on this device',
    keptLead:
      'Comments and reports are sent again by their author’s device, and changes to the tracking list by any member’s. Those that are refused are retried. Nothing else comes back by itself; the chair gets a list.',
    discard: 'Stop keeping',
    discardTitle: 'Stop keeping this?',
    discardBody:
      'This device will no longer list it or offer it to the server. Unless another device has it, it is lost.',
    forChair: (title, count) =>
      `The restore took entries from the record of “${title}”. For the chair to review: ${count}.`,
    chairTitle: 'Entries that the restore took away',
    chairLead:
      'This list comes from members’ devices, and the server cannot verify it. Votes and adoptions do not come back by themselves: repeat those that you need. Comments and reports return when their authors connect.',
    heldBy: (name) => `from the device of ${name}`,
    unknown: 'an unknown member',
    eraseAgain: 'Erase again',
    eraseBody: 'This cannot be undone.',
    reviewed: 'Mark as reviewed',
    kinds: {
      comment: 'Comment',
      report: 'Report',
      erasure: 'Erased content is back',
      vote: 'Vote',
      round: 'Vote opened or withdrawn',
      result: 'Result of a vote',
      meeting: 'Meeting details',
      stage: 'Change of stage',
      consultation: 'Consultation',
      decision: 'Comment or change settled',
      publicity: 'Public notice',
      score: 'Scores',
      tracking: 'Tracking list',
      year: 'Year closed or reopened',
      other: 'Other entry',
    },
    choice: { yes: 'For', no: 'Against', abstain: 'Abstain' },
    outcome: { adopted: 'Adopted', rejected: 'Rejected', 'no-quorum': 'No quorum' },
    tally: ({ date, present, yes, no, abstain }) =>
      `${date}: ${present} present, ${yes} for, ${no} against, ${abstain} abstaining`,
  },
})
