import { messages } from '../../i18n/messages.ts'

export const tokenWords = messages({
  'zh-Hans': {
    lead: '程序或 AI 助手凭令牌访问这份计划，访问不了其他计划。共拟自身不调用任何模型。',
    name: '令牌名称',
    nameHint: '名称显示在历史和意见里，后面带“(API)”，表示不是真人。',
    role: '令牌的权限',
    roles: { reader: '只读', delegate: '提意见和建议', member: '直接修改' },
    readsLabel: '能读到：',
    reads: '正文（包括草稿）、任务表、检查结果、表决记录、填报的进展，以及其中的姓名和在线人员。',
    readsOpen: '还有意见和提意见人的姓名。读不到内部意见、历史版本和仅委员可见的附件。',
    readsAll: '还有全部意见（包括内部意见）和提意见人的姓名、历史版本、全部附件。',
    doesLabel: '能做：',
    does: {
      reader: '不能修改，也不能提意见。公示期间可以提出异议。不能投票。',
      delegate: '起草期间和征求意见截止前，提意见和建议；公示期间提出异议。不能修改正文，不能投票。',
      member: '起草和征求意见期间，直接修改正文，提出和处理意见、建议；通过后填报进展、提出异议。不能投票。',
    },
    cannotSuggest: '在目前的阶段，这种令牌不能提意见或建议。',
    holders: '谁拿到令牌，谁就能读到这些内容，包括 AI 助手的服务商。',
    make: '生成令牌',
    made: (name: string) => `“${name}”的令牌`,
    onlyOnce: '令牌只显示这一次，请现在复制，并像密码一样保管。',
    secret: '令牌',
    apiAddress: 'API 地址',
    assistantAddress: 'AI 助手地址（MCP）',
    header: '两个地址都用这个请求头：',
    assistant:
      '通过助手地址只能阅读、提意见和建议，采纳与否由委员决定。有“直接修改”权限的令牌，通过 API 地址仍能修改正文。',
    officeOnly: '这些地址只在单位内部能打开，在互联网上运行的助手连不上。',
    addresses: '连接方法',
    active: '有效的令牌',
    none: '这份计划还没有令牌。',
    chair: '主席的权限',
    retry: '重试',
    revoke: '撤销',
    revokeTitle: (name: string) => `撤销“${name}”？`,
    revokeBody: '令牌立即失效，不能重新启用。它的修改和意见会保留，已经读走的内容无法收回。',
  },
  'zh-Hant': {
    lead: '程式或 AI 助手憑權杖存取這份計畫，無法存取其他計畫。共擬本身不呼叫任何模型。',
    header: '兩個網址都用這個請求標頭：',
  },
  en: {
    lead: 'A token lets a program or an assistant into this plan, and no other. Gongni itself calls no model.',
    name: 'Name of the token',
    nameHint: 'History and comments show it with “(API)”, so that nobody takes it for a person.',
    role: 'What it may do',
    roles: { reader: 'Read', delegate: 'Comment and suggest', member: 'Edit' },
    readsLabel: 'It reads: ',
    reads:
      'the text, even as a draft, the table, the findings, votes and progress reports, the names in them, and who is online. ',
    readsOpen:
      'Also comments and their authors’ names, but no internal comments, no history and no files that are kept for members.',
    readsAll: 'Also all comments, internal ones too, with their authors’ names, the history and all files.',
    doesLabel: 'It can: ',
    does: {
      reader: 'object during a public notice. It cannot edit, comment or vote.',
      delegate:
        'comment and suggest during drafting and until a consultation’s deadline, and object during a public notice. It cannot edit or vote.',
      member:
        'edit the text, and make and settle comments and suggestions, during drafting and consultation. After adoption it can report progress and object. It cannot vote.',
    },
    cannotSuggest: 'At the plan’s present stage, such a token cannot comment or suggest.',
    holders: 'Whoever holds the token can read all this, an assistant’s provider included.',
    make: 'Make a token',
    made: (name) => `The token of “${name}”`,
    onlyOnce: 'It is shown only this once. Copy it now, and keep it like a password.',
    secret: 'Token',
    apiAddress: 'API address',
    assistantAddress: 'Address for an assistant (MCP)',
    header: 'Both take this header:',
    assistant:
      'At the assistant’s address a token only reads, comments and suggests, and members decide. One that may edit can still do so at the API address.',
    officeOnly:
      'These addresses work only inside the office, so an assistant on the internet cannot reach them.',
    addresses: 'How to connect',
    active: 'Active tokens',
    none: 'This plan has no tokens yet.',
    chair: 'Act as the chair',
    retry: 'Try again',
    revoke: 'Revoke',
    revokeTitle: (name) => `Revoke “${name}”?`,
    revokeBody:
      'The token stops working at once, for good. Its edits and comments stay, and what it has read cannot be taken back.',
  },
})
