// Logger whose files Orrery opens, and a client and a server that use it.
//
//	go run logger.go && orrery run client.jsonl server.jsonl
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

// Logger is the log of one process. Goroutines may share it.
type Logger struct {
	process      string
	messagesSent atomic.Uint64
	lock         sync.Mutex
	encoder      *json.Encoder
}

// NewLogger replaces the file PROCESS.jsonl.
func NewLogger(process string) (*Logger, error) {
	file, err := os.Create(process + ".jsonl")
	if err != nil {
		return nil, err
	}
	return &Logger{process: process, encoder: json.NewEncoder(file)}, nil
}

// Log logs an event, with any further fields. An error goes to standard error and does not stop the program.
func (l *Logger) Log(event string, fields map[string]any) {
	l.lock.Lock()
	defer l.lock.Unlock()
	line := map[string]any{"process": l.process, "event": event, "time": time.Now()}
	for name, value := range fields {
		line[name] = value
	}
	if err := l.encoder.Encode(line); err != nil {
		log.Printf("event %q of %s is not logged: %v", event, l.process, err)
	}
}

// Send logs a sending. It returns the id that must travel with the message.
func (l *Logger) Send(event string) string {
	messageID := fmt.Sprintf("%s-%d", l.process, l.messagesSent.Add(1))
	l.Log(event, map[string]any{"sends": messageID})
	return messageID
}

// Receive logs the receipt of the message that carried this id.
func (l *Logger) Receive(event, messageID string) {
	l.Log(event, map[string]any{"receives": messageID})
}

func main() {
	client, err := NewLogger("client")
	if err != nil {
		log.Fatal(err)
	}
	server, err := NewLogger("server")
	if err != nil {
		log.Fatal(err)
	}
	request := client.Send("asks")
	server.Receive("is asked", request)
	server.Log(`looks up "x"`, nil)
	reply := server.Send("answers")
	client.Receive("has the answer", reply)
}
