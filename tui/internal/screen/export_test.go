package screen

// DrawPrompt draws a prompt as the footer does.
var DrawPrompt = (*Prompt).draw
