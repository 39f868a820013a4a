import { messages } from '../../i18n/messages.ts'
import { plural } from '../../i18n/readings.ts'

export const lastLookWords = messages({
  'zh-Hans': {
    title: '定稿前检查',
    tones: { bad: '须先处理', warn: '请留意', good: '没有问题' },
    unanswered: (count: number) => `还有 ${count} 条意见没有答复，答复后才能定稿`,
    answer: '去答复',
    questions: {
      sum: (count: number, _example: string) => `还有 ${count} 笔金额没有确定，合计可能不全`,
      'wrong-total': (count: number, example: string) => `有 ${count} 处合计和各项相加不一致：“${example}”`,
      combination: (_count: number, _example: string): string =>
        '其他经费是否包括各项工作的经费，还没有确定，所以没有合计',
      doubt: (count: number, example: string) => `有 ${count} 项可以有几种读法，如“${example}”`,
      work: (count: number, example: string) => `有 ${count} 项可能不是工作，如“${example}”`,
    },
    more: (count: number) => `（同类的还有 ${count} 处）`,
    unowned: (count: number, titles: readonly string[]) =>
      `有 ${count} 项没有负责人${count > titles.length ? '，如' : '：'}“${titles.join('”“')}”`,
    toTable: '去任务表',
    twoTotals: (inText: string, total: string) =>
      `会有两个合计：正文写的是${inText}，另加各项工作的经费后是${total}`,
    annex: '附件将印成这样',
    conflicts: (count: number) => `还有 ${count} 处“同时修改”没有确定，确定后才能定稿`,
    decide: '去确定',
    internal: (count: number) => `还有 ${count} 条内部意见或建议没有处理，不影响定稿`,
    accepted: (isPartly: boolean, comment: string) =>
      `已${isPartly ? '部分' : ''}采纳${comment && `“${comment}”`}，`,
    suggested: (before: string, after: string) =>
      after === ''
        ? `建议删去“${before}”：`
        : before === ''
          ? `建议增加“${after}”：`
          : `建议把“${before}”改为“${after}”：`,
    unchanged: {
      words: (quote: string) => `正文仍是“${quote}”`,
      section: (quote: string) => `“${quote}”还没有照此修改`,
      all: () => '正文还没有照此修改',
    },
    edit: '去修改',
    untitled: '计划还没有标题',
    setTitle: '设为标题',
    titled: '已加上标题。',
    verify: '去核对',
    quoting: (message: string, quote: string) => `${message}：“${quote}”`,
    traditional: '正文是繁体字，会议材料是简体字',
    simplify: '转为简体',
    simplified: '正文已转为简体。',
    clutter: (count: number, example: string) => `有 ${count} 行网页内容，如“${example}”`,
    splits: (example: string) => `有句子被换行断开，如“${example}”`,
    join: '接上',
    joined: '已接上。',
    remove: '删除',
    blanks: (example: string) => `有的地方还没填写，如“${example}”`,
    unsettled: (count: number, example: string) => `修改稿还有 ${count} 处没有核实，如“${example}”`,
    fillIn: '去填写',
    signingDate: (signed: string, meeting: string) => `落款是${signed}，会议在${meeting}`,
    ended: (month: string) => `这份计划只安排到${month}，已经过期`,
    nextYear: '起草新计划',
    useMeetingDate: '改为会议日期',
    consultation: (until: string | null) =>
      `${until === null ? '仍在征求意见' : `征求意见到${until}才截止`}，定稿后即提前结束`,
    toCheck: (count: number) => `“检查”中共有 ${count} 处建议核对`,
    show: '查看',
    writersAway: (names: string) => `${names} 不在线，尚未同步的修改不在这一稿中`,
    syncedAt: (name: string, time: string | null) =>
      `${name}（${time === null ? '没有同步记录' : `${time}同步`}）`,
    answered: (count: number) => `${count} 条意见都已答复`,
    writersHere: '起草人都在线',
    clean: '正文没有发现问题',
    removed: '已删除网页内容。',
    dated: '落款已改为会议日期。',
    undo: '撤销',
    preview: '预览通过稿',
    previewNote: '通过后的文件就是这样，另加校验码。',
    download: '下载 Word 预览稿',
  },
  'zh-Hant': {
    unanswered: (count) => `還有 ${count} 則意見尚未答覆，答覆後才能定稿`,
    answer: '前往答覆',
    toTable: '前往任務表',
    conflicts: (count) => `還有 ${count} 處「同時修改」尚未確定，確定後才能定稿`,
    decide: '前往確定',
    internal: (count) => `還有 ${count} 則內部意見或建議尚未處理，不影響定稿`,
    unchanged: { section: (quote) => `「${quote}」尚未照此修改`, all: () => '內文尚未照此修改' },
    edit: '前往修改',
    verify: '前往核對',
    blanks: (example) => `有些地方尚未填寫，如「${example}」`,
    fillIn: '前往填寫',
    writersAway: (names) => `${names} 不在線上，尚未同步的修改不在這一稿中`,
    syncedAt: (name, time) => `${name}（${time === null ? '沒有同步記錄' : `${time}同步`}）`,
    writersHere: '起草人都在線上',
    undo: '復原',
  },
  en: {
    title: 'A last look',
    tones: { bad: 'Must be settled', warn: 'Please check', good: 'Fine' },
    unanswered: (count) => `${plural(count, 'comment')} must be answered first`,
    answer: 'Answer',
    questions: {
      sum: (count) => `${plural(count, 'sum')} still undecided, so the total may be incomplete`,
      'wrong-total': (count, example) => `${plural(count, 'total')} not matching the parts: “${example}”`,
      combination: () => 'There is no total until you say whether the other costs include the goals and work',
      doubt: (count, example) =>
        `${plural(count, 'row')} that can be read in several ways, such as “${example}”`,
      work: (count, example) => `${plural(count, 'row')} that may not be work, such as “${example}”`,
    },
    more: (count) => ` (and ${count} more like it)`,
    unowned: (count, titles) =>
      `${plural(count, 'task')} without an owner${count > titles.length ? ', such as' : ':'} “${titles.join('”, “')}”`,
    toTable: 'Open the table',
    twoTotals: (inText, total) =>
      `The plan would have two totals: ${inText} in the text, and ${total} with the tasks’ costs on top`,
    annex: 'The annex as it will print',
    conflicts: (count) => `${plural(count, 'conflicting edit')} must be decided first`,
    decide: 'Decide',
    internal: (count) =>
      `Internal comments or suggestions still open: ${count}. They do not hold up the vote`,
    accepted: (isPartly, comment) =>
      `${isPartly ? 'Partly accepted' : 'Accepted'}${comment && ` “${comment}”`}, but `,
    suggested: (before, after) =>
      after === ''
        ? `Delete “${before}”: `
        : before === ''
          ? `Add “${after}”: `
          : `“${before}” to “${after}”: `,
    unchanged: {
      words: (quote) => `the text still says “${quote}”`,
      section: (quote) => `“${quote}” has not been changed accordingly`,
      all: () => 'the text has not been changed accordingly',
    },
    edit: 'Edit',
    untitled: 'The plan has no title',
    setTitle: 'Use as title',
    titled: 'The title was added.',
    verify: 'Go there',
    quoting: (message, quote) => `${message}: “${quote}”`,
    traditional: 'The text is in Traditional characters, and its papers in Simplified',
    simplify: 'Convert to Simplified',
    simplified: 'The text is now in Simplified characters.',
    clutter: (count, example) => `${plural(count, 'line')} from a web page, such as “${example}”`,
    splits: (example) => `A line break is inside a sentence, as in “${example}”`,
    join: 'Join',
    joined: 'Joined.',
    remove: 'Remove',
    blanks: (example) => `Something is still to be filled in, such as “${example}”`,
    unsettled: (count, example) =>
      `${plural(count, 'fact')} of the revised text to confirm, such as “${example}”`,
    fillIn: 'Fill in',
    signingDate: (signed, meeting) => `Signed ${signed}, but the meeting is on ${meeting}`,
    ended: (month) => `This plan’s period ended in ${month}`,
    nextYear: 'New draft',
    useMeetingDate: 'Use that date',
    consultation: (until) =>
      `The consultation is ${until === null ? 'still open' : `open until ${until}`}; the vote ends it early`,
    toCheck: (count) => `${plural(count, 'place')} to check in all`,
    show: 'Show',
    writersAway: (names) => `Not connected: ${names}. Edits that they have not synced are left out`,
    syncedAt: (name, time) => `${name} (${time === null ? 'no sync on record' : `last synced ${time}`})`,
    answered: (count) => `${plural(count, 'comment')} answered`,
    writersHere: 'All writers are connected',
    clean: 'Nothing found in the text',
    removed: 'The web page’s lines were removed.',
    dated: 'The signature now has the meeting’s date.',
    undo: 'Undo',
    preview: 'Preview the adopted file',
    previewNote: 'The adopted file will read like this, with its verification code added.',
    download: 'Download as Word',
  },
})
