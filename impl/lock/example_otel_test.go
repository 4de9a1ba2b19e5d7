package lock_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// spanNames names the period that each kind of event ends.
var spanNames = map[lock.EventKind]string{
	lock.EventAcquired: "lock.acquire", lock.EventNotAcquired: "lock.acquire",
	lock.EventRenewed: "lock.renew", lock.EventRenewalFailed: "lock.renew",
	lock.EventReleased: "lock.hold", lock.EventLost: "lock.hold",
}

// tracing turns events into spans below the span of Acquire's context. Each event
// carries its duration, so the observer needs no state.
func tracing(tracer trace.Tracer) lock.Observer {
	return lock.ObserverFunc(func(ctx context.Context, e lock.Event) {
		attrs := trace.WithAttributes(attribute.String("lock.key", e.Key), attribute.String("lock.event", string(e.Kind)))
		name, ok := spanNames[e.Kind]
		if !ok {
			trace.SpanFromContext(ctx).AddEvent("lock", attrs)
			return
		}
		_, span := tracer.Start(ctx, name, attrs, trace.WithTimestamp(time.Now().Add(-e.Duration)))
		if e.Err != nil && !errors.Is(e.Err, lock.ErrHeld) {
			span.SetStatus(codes.Error, e.Err.Error())
		}
		span.End()
	})
}

func ExampleObserver_openTelemetry() {
	recorder := tracetest.NewSpanRecorder() // a service would use its exporter
	provider := sdktrace.NewTracerProvider(sdktrace.WithSpanProcessor(recorder), sdktrace.WithSampler(sdktrace.AlwaysSample()))
	tracer := provider.Tracer("shop")
	ctx, request := tracer.Start(context.Background(), "checkout")
	defer request.End()

	locker, stop := newLocker() // any Locker
	defer stop()
	locker = lock.Observe(locker, tracing(tracer))
	if err := lock.Do(ctx, locker, "order:1", func(context.Context) error { return nil }); err != nil {
		log.Fatal(err)
	}

	for _, span := range recorder.Ended() {
		attrs := attribute.NewSet(span.Attributes()...)
		fmt.Println(span.Name(), attrs.Encoded(attribute.DefaultEncoder()), "in checkout:", span.Parent().Equal(request.SpanContext()))
	}
	// Output:
	// lock.acquire lock.event=acquired,lock.key=order:1 in checkout: true
	// lock.hold lock.event=released,lock.key=order:1 in checkout: true
}
